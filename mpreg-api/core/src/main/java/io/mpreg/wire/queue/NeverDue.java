package io.mpreg.wire.queue;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.wire.Millis;
import io.mpreg.wire.Mistakes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The check for a delayed message that is deleted before it is due. Times are milliseconds. */
public final class NeverDue {

    private NeverDue() {}

    /** Returns whether a message has a time of its own, without which it needs no check. */
    public static boolean isTimed(QueueMessage message) {
        return !message.delay().isZero()
                || message.deliverAt().isPresent()
                || message.timeToLive().isPresent();
    }

    /** Returns whether the node must refuse a message that it finds to be never due. */
    public static boolean isStrict(QueueMessage message, Edition edition) {
        return isTimed(message) && edition.has(EditionOption.STRICT_CHECKS);
    }

    /**
     * Tells the sender of such a message.
     *
     * @param settings those of the queue, if they are known
     * @throws io.mpreg.api.MpregRequestException if the sender's edition refuses it
     */
    public static void check(
            String queue,
            QueueMessage message,
            Optional<QueueSettings> settings,
            Instant now,
            Edition edition) {
        long wait =
                message.delay().isZero() && message.deliverAt().isEmpty()
                        ? settings.map(known -> Millis.of(known.delay())).orElse(0L)
                        : Math.max(
                                Millis.of(message.delay()),
                                message.deliverAt()
                                        .map(due -> Millis.of(Duration.between(now, due)))
                                        .orElse(0L));
        long life =
                message.timeToLive()
                        .or(() -> settings.flatMap(QueueSettings::timeToLive))
                        .map(Millis::of)
                        .orElse(0L);
        problem(wait, life, settings.flatMap(QueueSettings::retainTime))
                .ifPresent(text -> Mistakes.report(edition, subject(queue), "delayMs", text));
    }

    /** Makes that check as far as a client can, which knows neither queue nor time of day. */
    public static void checkOwnTimes(String queue, QueueMessage message, Edition edition) {
        if (message.timeToLive().isPresent()) {
            problem(
                            Millis.of(message.delay()),
                            Millis.of(message.timeToLive().get()),
                            Optional.empty())
                    .ifPresent(text -> Mistakes.report(edition, subject(queue), "delayMs", text));
        }
    }

    /** Logs a {@link #problem} of a message whose sender has its answer, once for each queue. */
    public static void warn(String queue, String problem) {
        Mistakes.report(Edition.DEFAULT, subject(queue), "delayMs", problem);
    }

    private static String subject(String queue) {
        return "a message for queue '" + queue + "'";
    }

    /**
     * Returns the problem of a message's times, if they have one.
     *
     * @param life its time to live; 0 for none
     */
    public static Optional<String> problem(long wait, long life, Optional<Duration> retention) {
        // A wait in an outbox shortens both times to no less than 1.
        if (life > 0 && wait >= life && wait > 1) {
            return Optional.of(text(wait, "its time to live", life));
        }
        return retention
                .map(Millis::of)
                .filter(kept -> kept > 0 && wait >= kept)
                .map(kept -> text(wait, "the stream's retainTime", kept));
    }

    private static String text(long wait, String limit, long time) {
        return "it is due in %d ms, but %s of %d ms counts from the send and ends first; shorten the delay, or raise that limit"
                .formatted(wait, limit, time);
    }
}
