package io.mpreg.engine.gate;

import java.time.Duration;

/**
 * The limits of tickets.
 *
 * @param lifetime the time for which a new ticket is valid
 * @param maxUnused the maximum number of unused tickets
 */
public record TicketSettings(Duration lifetime, int maxUnused) {

    public TicketSettings {
        if (lifetime.isNegative() || lifetime.isZero() || maxUnused < 1) {
            throw new IllegalArgumentException("lifetime and maxUnused must be positive");
        }
    }

    public static TicketSettings defaults() {
        return new TicketSettings(Duration.ofSeconds(30), 10_000);
    }

    /** Returns the share of one user: a tenth, rounded up. */
    int maxUnusedPerUser() {
        return (maxUnused - 1) / 10 + 1;
    }
}
