package io.mpreg.api.queue;

import io.mpreg.api.ErrorCode;
import java.time.Duration;
import java.util.Objects;

/**
 * The rejection of a delivery: its reason and the action to take.
 *
 * <pre>{@code
 * delivery.nack(Refusal.delay(Duration.ofMinutes(1), "printer offline"));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param action the action to take
 * @param delay the delay before redelivery for {@link Action#DELAY} and {@link Action#RELEASE}. For
 *     {@link Action#REQUEUE}, a non-zero delay replaces the queue's backoff
 * @param reason the text shown in the dead letter and the monitor
 * @since 0.1
 */
public record Refusal(Action action, Duration delay, String reason) {

    /** The action to take on a rejected message. */
    public enum Action {
        /** Redelivery after the queue's backoff. */
        REQUEUE,
        /** Redelivery after a given delay. */
        DELAY,
        /** No redelivery. */
        DEAD_LETTER,
        /**
         * Redelivery that does not count as an attempt, for an unprocessed delivery: at once, or
         * after the delay of {@link Refusal#postpone}.
         */
        RELEASE
    }

    public Refusal {
        Objects.requireNonNull(action, "action");
        Objects.requireNonNull(delay, "delay");
        Objects.requireNonNull(reason, "reason");
    }

    public static Refusal requeue(String reason) {
        return new Refusal(Action.REQUEUE, Duration.ZERO, reason);
    }

    public static Refusal delay(Duration delay, String reason) {
        return new Refusal(Action.DELAY, delay, reason);
    }

    /** Creates a rejection that gives back an unprocessed delivery. */
    public static Refusal release() {
        return new Refusal(Action.RELEASE, Duration.ZERO, "");
    }

    /**
     * Creates a rejection that costs no attempt, for a message that cannot be processed yet. The
     * message waits at its queue and keeps its ordering key, while the consumer gets others. A
     * restart or move of the queue may end the wait early.
     *
     * @param delay from 1 ms to 1 day, or zero for a {@link #release}
     * @since 0.5
     */
    public static Refusal postpone(Duration delay, String reason) {
        return new Refusal(Action.RELEASE, delay, reason);
    }

    /**
     * Creates the rejection of a payload that this version of the application cannot decode. It
     * costs no attempt. The message waits for another consumer, and becomes a dead letter after
     * {@code mpreg.queue.unreadable-wait}, or at once if it is plain text, untyped bytes or
     * malformed JSON. A typed consumer does this by itself.
     *
     * @since 0.3
     */
    public static Refusal unreadable(String reason) {
        return deadLetter("not readable: " + ErrorCode.CONVERSION.id() + ": " + reason);
    }

    public static Refusal deadLetter(String reason) {
        return new Refusal(Action.DEAD_LETTER, Duration.ZERO, reason);
    }
}
