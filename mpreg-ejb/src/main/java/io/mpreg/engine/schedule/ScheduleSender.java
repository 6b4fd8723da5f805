package io.mpreg.engine.schedule;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.PrincipalHeader;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.time.MessageSeries;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Turns the due times of schedules into sends and publications. They have the rights and the name
 * of their author, but come from the node, which alone may send a {@link MessageSeries}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ScheduleSender {

    private static final int MAX_AUTHORS = 256;

    /** The outcomes of a due time. */
    enum Outcome {
        SENT,
        /** An earlier attempt, perhaps of another leader, has reached the receivers. */
        REPEATED,
        /** The previous message is unfinished. */
        SKIPPED
    }

    private record Clients(QueueClient queues, TopicClient topics, PrincipalHeader signature) {}

    private final QueueEngine queues;
    private final Exchange exchange;
    private final ClientContext node;

    // Guarded by this.
    private final Map<Caller, Clients> clients = RecentMap.lastUsed(MAX_AUTHORS);

    ScheduleSender(QueueEngine queues, Exchange exchange, ClientContext node) {
        this.queues = queues;
        this.exchange = exchange;
        this.node = node;
    }

    private synchronized Clients clientsOf(Caller author) {
        return clients.computeIfAbsent(author, this::connect);
    }

    private Clients connect(Caller author) {
        ClientContext context =
                new ClientContext(
                        node.caller(),
                        node.codec(),
                        node.gate(),
                        node.callbacks(),
                        node.gate().permissions(author));
        return new Clients(
                queues.client(context), exchange.client(context), new PrincipalHeader(author));
    }

    /** Refuses a policy that cannot act on the schedule's queue. */
    void checkOverlap(ScheduleSpec spec) {
        if (spec.overlap() == OverlapPolicy.SKIP
                && spec.queue().filter(queues::isStream).isPresent()) {
            throw MpregRequestException.field(
                    "overlap",
                    "SKIP cannot act on the stream '"
                            + spec.queue().orElseThrow()
                            + "', whose messages are never finished; use ALLOW");
        }
    }

    /** Starts the message of a due time. It may be repeated, by any node and at any later time. */
    CompletionStage<Outcome> send(StoredSchedule schedule, long series, long due) {
        Ulid id = MessageSeries.id(series, due);
        ScheduleSpec spec = schedule.spec();
        try {
            checkOverlap(spec);
            Clients as = clientsOf(schedule.author());
            if (spec.topic().isPresent()) {
                return as.topics
                        .publishAsync(
                                publication(as, spec, id).header(MessageSeries.HEADER, "true"))
                        .thenApply(
                                receipt -> receipt.duplicate() ? Outcome.REPEATED : Outcome.SENT);
            }
            MessageSeries.Rule rule =
                    spec.overlap() == OverlapPolicy.SKIP
                            ? MessageSeries.Rule.ALONE
                            : MessageSeries.Rule.NEXT;
            return as.queues
                    .sendAsync(spec.queue().orElseThrow(), message(as, spec, id, rule))
                    .thenApply(receipt -> outcome(id, receipt));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /* The receipt of a duplicate names the message that stood in its way. */
    private static Outcome outcome(Ulid id, SendReceipt receipt) {
        if (!receipt.duplicate()) {
            return Outcome.SENT;
        }
        Ulid other = receipt.messageId();
        boolean ofDueTime =
                other.equals(MessageSeries.id(MessageSeries.numberOf(id), other.millis()));
        return ofDueTime && other.compareTo(id) >= 0 ? Outcome.REPEATED : Outcome.SKIPPED;
    }

    /**
     * Sends an additional message for a caller, due at the time of a fresh id, and waits for it.
     */
    void sendNow(ScheduleSpec spec, long series, Caller caller, Ulid fresh) {
        Clients as = clientsOf(caller);
        if (spec.topic().isPresent()) {
            as.topics.publish(publication(as, spec, fresh));
        } else {
            as.queues.send(
                    spec.queue().orElseThrow(),
                    message(
                            as,
                            spec,
                            MessageSeries.extraId(series, fresh),
                            MessageSeries.Rule.EXTRA));
        }
    }

    private static QueueMessage message(
            Clients as, ScheduleSpec spec, Ulid id, MessageSeries.Rule rule) {
        return as.signature.stamp(
                QueueMessage.of(spec.payload())
                        .headers(headers(spec, id))
                        .messageId(id)
                        .dedupeId(rule.dedupeId(id))
                        .guarantee(Guarantee.EXACTLY_ONCE));
    }

    private static Publication publication(Clients as, ScheduleSpec spec, Ulid id) {
        return as.signature.stamp(
                new Publication(
                        spec.topic().orElseThrow(),
                        spec.payload(),
                        headers(spec, id),
                        Optional.of(id),
                        Guarantee.EXACTLY_ONCE));
    }

    private static Headers headers(ScheduleSpec spec, Ulid id) {
        return new Headers(
                Map.of(
                        ScheduleClient.DUE,
                        id.instant().toString(),
                        ScheduleClient.SCHEDULE,
                        spec.name()));
    }
}
