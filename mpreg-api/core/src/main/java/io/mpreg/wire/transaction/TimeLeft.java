package io.mpreg.wire.transaction;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.Optional;

/**
 * The time to live and the delay that are left to an operation which has waited before it takes
 * effect. Ages are milliseconds.
 *
 * <p>A delayed message takes its place in the queue when it is due, so shortened delays can swap
 * two messages. A delayed message therefore keeps its times if it has an ordering key, and loses
 * only an unusual wait otherwise.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class TimeLeft {
    private static final long USUAL_WAIT_MS = 1000;

    private TimeLeft() {}

    /** Returns whether the time to live of an operation has ended. */
    public static boolean isExpired(DeferredOperation operation, long age) {
        Optional<Duration> life =
                switch (operation.kind()) {
                    case SEND -> ((DeferredOperation.Send) operation).message().timeToLive();
                    case SEND_VIA -> ((DeferredOperation.SendVia) operation).message().timeToLive();
                    case PUBLISH ->
                            ((DeferredOperation.Publish) operation).publication().timeToLive();
                    case INVALIDATE, CALL -> Optional.empty();
                };
        return life.map(Millis::of).filter(millis -> millis > 0 && millis <= age).isPresent();
    }

    /** Returns an operation that has not expired, with the times that are left to it. */
    public static DeferredOperation of(DeferredOperation operation, long age) {
        if (operation instanceof DeferredOperation.Send send) {
            return new DeferredOperation.Send(send.id(), send.queue(), of(send.message(), age));
        }
        if (operation instanceof DeferredOperation.SendVia routed) {
            return new DeferredOperation.SendVia(
                    routed.id(),
                    routed.topic(),
                    of(routed.message(), age),
                    routed.strategy(),
                    routed.strategySet());
        }
        if (operation instanceof DeferredOperation.Publish publish) {
            return publish.publication()
                    .timeToLive()
                    .map(life -> publish.publication().timeToLive(less(life, age)))
                    .map(left -> new DeferredOperation.Publish(publish.id(), left))
                    .orElse(publish);
        }
        return operation;
    }

    /** Returns a message that has not expired, with the times that are left to it. */
    public static QueueMessage of(QueueMessage message, long age) {
        if (message.delay().isZero()) {
            return shortened(message, age);
        }
        long counted = message.orderingKey().isPresent() ? 0 : age - USUAL_WAIT_MS;
        return shortened(message.delay(less(message.delay(), counted)), counted);
    }

    private static QueueMessage shortened(QueueMessage message, long age) {
        return message.timeToLive()
                .map(life -> message.timeToLive(less(life, age)))
                .orElse(message);
    }

    /* Zero would mean no expiry, or the delay of the queue. */
    private static Duration less(Duration time, long age) {
        long millis = Millis.of(time);
        return age <= 0 || millis <= 0 ? time : Duration.ofMillis(Math.max(1, millis - age));
    }
}
