package io.mpreg.api.spi;

import io.mpreg.api.queue.Refusal;
import java.time.Duration;
import java.util.Optional;

/**
 * The refusal of a delivery whose JMS session rolls back. It comes again at once, unless a backoff
 * was chosen for its queue. A node of 0.3.0 sees a delay of zero.
 *
 * @since 0.4
 */
public final class Rollbacks {
    private static final String MARK = "JMS session: ";

    private Rollbacks() {}

    /** Returns the refusal for a reason. */
    public static Refusal refusal(String reason) {
        return Refusal.delay(Duration.ZERO, MARK + reason);
    }

    /** Returns the reason if a refusal is one of these. */
    public static Optional<String> reason(Refusal refusal) {
        return refusal.action() == Refusal.Action.DELAY
                        && refusal.delay().isZero()
                        && refusal.reason().startsWith(MARK)
                ? Optional.of(refusal.reason().substring(MARK.length()))
                : Optional.empty();
    }
}
