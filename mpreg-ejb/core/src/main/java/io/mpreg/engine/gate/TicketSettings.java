package io.mpreg.engine.gate;

import java.time.Duration;

/**
 * The limits of tickets.
 *
 * @param lifetime {@code mpreg.transport.ticket-lifetime}: how long the login ticket of a page or
 *     TCP client is valid
 * @param maxUnused {@code mpreg.transport.tickets}: the limit of unused tickets. At the limit, none
 *     are issued.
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
