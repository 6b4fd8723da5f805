package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.event.SeriesSender;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.EndIds;
import io.mpreg.wire.transaction.RepeatIds;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The sender of the messages for {@code onEnd}. Each is part of a {@link MessageSeries}, so that
 * its receiver recognises a repeat however late it comes. It has the rights and the name of the
 * request's submitter.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class EndSender {

    private static final int MAX_IDLE_SERIES = 1_024;

    /** A series. It serves one request at a time, so its ids arrive in their order. */
    static final class Series {
        private final long number;
        private long last;

        private Series(long number) {
            this.number = number;
        }
    }

    /** The id of a message, and its series; that is absent for the message of a former owner. */
    record Ticket(Ulid id, @Nullable Series series) {}

    private final SeriesSender clients;
    private final Gate gate;
    private final RpcHost host;

    // Guarded by this.
    private final ArrayDeque<Series> idle = new ArrayDeque<>();

    /**
     * Creates a sender.
     *
     * @param gate the rules of the node, with its limit of payloads
     */
    public EndSender(SeriesSender clients, Gate gate, RpcHost host) {
        this.clients = clients;
        this.gate = gate;
        this.host = host;
    }

    Gate gate() {
        return gate;
    }

    /** Checks that a caller may send to a target. */
    public static void authorize(EndTarget target, ClientContext caller) {
        try {
            target.queue().ifPresent(queue -> caller.gate().admitQueue(caller.caller(), queue));
            target.topic()
                    .ifPresent(
                            topic ->
                                    caller.gate()
                                            .admitPublish(caller.caller(), TopicName.of(topic)));
            target.queue().ifPresent(queue -> NameGrammar.checkName("queue", queue));
        } catch (MpregRequestException e) {
            throw MpregRequestException.field("onEnd", String.valueOf(e.getMessage()));
        }
        target.queue().ifPresent(queue -> caller.permissions().authorize(Action.SEND, queue));
        target.topic().ifPresent(topic -> caller.permissions().authorize(Action.PUBLISH, topic));
    }

    synchronized Ticket take() {
        Series series = idle.isEmpty() ? new Series(new SecureRandom().nextLong()) : idle.pop();
        series.last = Math.max(series.last + 1, host.platform().clock().millis());
        return new Ticket(MessageSeries.id(series.number, series.last), series);
    }

    /** Frees the series of a message that is confirmed or given up. */
    synchronized void giveBack(Ticket ticket) {
        if (ticket.series != null && idle.size() < MAX_IDLE_SERIES) {
            idle.push(ticket.series);
        }
    }

    /** Sends a result. It may be repeated, by any node and at any later time. */
    CompletionStage<?> send(StoredCall call, Ulid id, WorkflowState state, Payload result) {
        EndTarget target = call.request().onEnd().orElseThrow();
        Headers own =
                new Headers(
                        Map.of(
                                EndTarget.REQUEST,
                                call.requestId(),
                                EndTarget.STATE,
                                state.name(),
                                RepeatIds.HEADER,
                                EndIds.header(id, call.requestId(), call.run(), state),
                                Headers.CORRELATION_ID,
                                call.correlationId()));
        // The end is no further hop of the chain that has started the workflow.
        Headers headers = CallScope.inherit(call.request().headers().without(Headers.CHAIN), own);
        return target.queue().isPresent()
                ? clients.send(
                        call.caller(),
                        target.queue().get(),
                        id,
                        headers,
                        result,
                        MessageSeries.Rule.NEXT)
                : clients.publish(call.caller(), target.topic().orElseThrow(), id, headers, result);
    }
}
