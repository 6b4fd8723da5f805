package io.mpreg.engine.gate;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.time.Clock;
import java.util.Base64;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Short-lived, single-use tickets for clients that cannot send credentials when they connect, such
 * as web pages that open a WebSocket.
 *
 * <p><b>Bounds.</b> At the limit of unused tickets, no more are issued until some are used or
 * expire.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the identity that a ticket stands for
 */
public final class Tickets<T> {

    private static final int BYTES = 32;
    private static final int CHARACTERS = 43;

    private record Unused<T>(T holder, String user, long issued) {}

    private final TicketSettings settings;
    private final Clock clock;
    private final RandomGenerator random;

    /** Insertion order is expiry order, because all tickets have the same lifetime. */
    private final Map<String, Unused<T>> unused = new LinkedHashMap<>();

    private final Map<String, Integer> unusedByUser = new HashMap<>();
    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);

    /** The counted outcomes of ticket operations. */
    public enum Outcome {
        /** A ticket was issued. */
        ISSUED,
        /** A ticket was used. */
        REDEEMED,
        /** A ticket expired unused. */
        EXPIRED,
        /** A client presented an unknown, used or expired ticket. */
        REFUSED,
        /** No ticket was issued because too many were unused. */
        WITHHELD
    }

    /**
     * Creates an empty set of tickets.
     *
     * @param random an unpredictable source
     */
    public Tickets(TicketSettings settings, Clock clock, RandomGenerator random) {
        this.settings = settings;
        this.clock = clock;
        this.random = random;
    }

    public TicketSettings settings() {
        return settings;
    }

    /**
     * Issues a ticket of 43 characters: letters, digits, {@code -} and {@code _}.
     *
     * @throws MpregLimitException if too many tickets are unused
     */
    public String issue(T holder) {
        return issue(holder, "");
    }

    /**
     * Issues a ticket that counts towards the share of a user, unless the name is empty.
     *
     * @throws MpregLimitException if too many tickets are unused, of all users or of this one
     */
    public String issue(T holder, String name) {
        Objects.requireNonNull(holder, "holder");
        String user = Caller.folded(name);
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        String ticket = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        synchronized (unused) {
            long now = clock.nanos();
            expire(now);
            if (unused.size() >= settings.maxUnused()) {
                count(Outcome.WITHHELD);
                throw MpregLimitException.of(
                        "too many tickets are unused (mpreg.transport.tickets)",
                        settings.maxUnused());
            }
            if (!user.isEmpty()
                    && unusedByUser.getOrDefault(user, 0) >= settings.maxUnusedPerUser()) {
                count(Outcome.WITHHELD);
                throw MpregLimitException.of(
                        "too many tickets of this user are unused (a tenth of mpreg.transport.tickets)",
                        settings.maxUnusedPerUser());
            }
            unusedByUser.merge(user, 1, Integer::sum);
            unused.put(ticket, new Unused<>(holder, user, now));
            count(Outcome.ISSUED);
        }
        return ticket;
    }

    /** Uses a ticket and returns its holder; empty if the ticket is not valid. */
    public Optional<T> redeem(String ticket) {
        synchronized (unused) {
            expire(clock.nanos());
            Unused<T> found = ticket.length() == CHARACTERS ? unused.remove(ticket) : null;
            if (found != null) {
                release(found);
            }
            count(found == null ? Outcome.REFUSED : Outcome.REDEEMED);
            return Optional.ofNullable(found).map(Unused::holder);
        }
    }

    /** Invalidates the unused tickets of a user, in any spelling of the name. */
    public void revoke(String name) {
        String user = Caller.folded(name);
        synchronized (unused) {
            unused.values().removeIf(ticket -> ticket.user().equals(user));
            unusedByUser.remove(user);
        }
    }

    private void release(Unused<T> ticket) {
        unusedByUser.computeIfPresent(
                ticket.user(), (user, count) -> count == 1 ? null : count - 1);
    }

    private void expire(long now) {
        long lifetime = TimeUnit.NANOSECONDS.convert(settings.lifetime());
        Iterator<Unused<T>> oldest = unused.values().iterator();
        while (oldest.hasNext()) {
            Unused<T> next = oldest.next();
            if (now - next.issued() < lifetime) {
                return;
            }
            release(next);
            oldest.remove();
            count(Outcome.EXPIRED);
        }
    }

    private void count(Outcome fate) {
        counts.merge(fate, 1L, Long::sum);
    }

    /** Returns the number of operations with an outcome. */
    public long counted(Outcome fate) {
        synchronized (unused) {
            return counts.getOrDefault(fate, 0L);
        }
    }

    /**
     * Returns the number of unused tickets, including those that expired since the last operation.
     */
    public int unused() {
        synchronized (unused) {
            return unused.size();
        }
    }
}
