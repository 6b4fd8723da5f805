package io.mpreg.engine.schedule;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.event.SeriesSender;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.Exchange;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.time.MessageSeries;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Turns the due times of schedules into sends and publications. Those of one schedule are a {@link
 * MessageSeries}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ScheduleSender {

    /** The outcomes of a due time. */
    enum Outcome {
        SENT,
        /** An earlier attempt, perhaps of another leader, has reached the receivers. */
        REPEATED,
        /** The previous message is unfinished. */
        SKIPPED
    }

    private final QueueEngine queues;

    private final SeriesSender sender;

    ScheduleSender(QueueEngine queues, Exchange exchange, ClientContext node) {
        this.queues = queues;
        this.sender = new SeriesSender(queues::client, exchange::client, node);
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

            if (spec.topic().isPresent()) {
                return sender.publish(
                                schedule.author(),
                                spec.topic().get(),
                                id,
                                headers(spec, id),
                                spec.payload())
                        .thenApply(
                                receipt -> receipt.duplicate() ? Outcome.REPEATED : Outcome.SENT);
            }
            MessageSeries.Rule rule =
                    spec.overlap() == OverlapPolicy.SKIP
                            ? MessageSeries.Rule.ALONE
                            : MessageSeries.Rule.NEXT;
            return sender.send(
                            schedule.author(),
                            spec.queue().orElseThrow(),
                            id,
                            headers(spec, id),
                            spec.payload(),
                            rule)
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
        SeriesSender.Clients as = sender.as(caller);
        if (spec.topic().isPresent()) {
            as.topics()
                    .publish(
                            as.publication(
                                    spec.topic().get(),
                                    fresh,
                                    headers(spec, fresh),
                                    spec.payload()));
        } else {
            Ulid id = MessageSeries.extraId(series, fresh);
            as.queues()
                    .send(
                            spec.queue().orElseThrow(),
                            as.message(
                                    id,
                                    headers(spec, id),
                                    spec.payload(),
                                    MessageSeries.Rule.EXTRA));
        }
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
