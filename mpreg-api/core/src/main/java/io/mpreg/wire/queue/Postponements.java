package io.mpreg.wire.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.Refusal;
import java.time.Duration;

/**
 * The rules of {@link Refusal#postpone} that clients and nodes share. A node of 0.4.0 cannot
 * postpone, so the consumer's side keeps the delivery for the delay, and then releases it.
 */
public final class Postponements {

    /** The time beyond the delay for which a kept delivery must not time out. */
    public static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration MAX_DELAY = Duration.ofDays(1);

    private Postponements() {}

    /** Returns whether a refusal postpones, and throws if it does so by an invalid delay. */
    public static boolean is(Refusal refusal) {
        if (refusal.action() != Refusal.Action.RELEASE || refusal.delay().isZero()) {
            return false;
        }
        Duration delay = refusal.delay();
        if (delay.compareTo(Duration.ofMillis(1)) < 0 || delay.compareTo(MAX_DELAY) > 0) {
            throw MpregRequestException.field(
                    "delayMs",
                    "RELEASE takes no delay, or one of 1 ms to 1 day, was "
                            + delay
                            + "; use DELAY for a longer one");
        }
        return true;
    }
}
