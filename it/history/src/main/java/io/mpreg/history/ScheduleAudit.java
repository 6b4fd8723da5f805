package io.mpreg.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The deliveries of a schedule with a fixed period to one group, and their check: each due time is
 * exactly one message. A message may be delivered again until an acknowledgement of it has counted.
 *
 * <table>
 *   <caption>Violations</caption>
 *   <tr><td>{@code lost}<td>a due time has no message
 *   <tr><td>{@code doubled}<td>a due time has two ids, or its acknowledgement counted twice
 *   <tr><td>{@code stray}<td>a message names a time that is not due, or came before it
 * </table>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ScheduleAudit {
    private final Duration period;
    private final NavigableMap<Instant, Arrivals> arrivals = new TreeMap<>();
    private final List<String> strays = new ArrayList<>();
    private final Instant first;
    private Instant expectedUntil = Instant.MIN;
    private int deliveries;

    private static final class Arrivals {
        final Set<String> ids = new HashSet<>();
        int acknowledgements;
    }

    /**
     * Starts a history.
     *
     * @param first the first due time that must have a message; earlier ones may
     */
    public ScheduleAudit(Instant first, Duration period) {
        this.first = first;
        this.period = period;
    }

    /** Records a delivery at a time of the schedule's clock, before it is acknowledged. */
    public synchronized void delivered(Instant due, String messageId, Instant now) {
        deliveries++;
        at(due).ids.add(messageId);
        if (now.isBefore(due) || Duration.between(first, due).toNanos() % period.toNanos() != 0) {
            strays.add("stray: a message for " + due + " came at " + now);
        }
    }

    /** Records that an acknowledgement has counted. */
    public synchronized void acknowledged(Instant due) {
        at(due).acknowledgements++;
    }

    private Arrivals at(Instant due) {
        return arrivals.computeIfAbsent(due, unused -> new Arrivals());
    }

    /** Returns whether a message for this time or a later one has come. */
    public synchronized boolean hasReached(Instant time) {
        return arrivals.ceilingKey(time) != null;
    }

    /** Records that no message for a time up to this one is still on its way. */
    public synchronized void expectUntil(Instant last) {
        expectedUntil = last;
    }

    /** Returns the number of deliveries that repeated a message. */
    public synchronized int redeliveries() {
        return deliveries - arrivals.values().stream().mapToInt(one -> one.ids.size()).sum();
    }

    /** Checks the history so far. The due times with a message count as succeeded. */
    public synchronized AuditResult check() {
        List<String> violations = new ArrayList<>(strays);
        arrivals.forEach(
                (due, one) -> {
                    if (one.ids.size() > 1 || one.acknowledgements > 1) {
                        violations.add(
                                "doubled: %s has the ids %s and %d acknowledgements"
                                        .formatted(due, one.ids, one.acknowledgements));
                    }
                });
        for (Instant due = first; !due.isAfter(expectedUntil); due = due.plus(period)) {
            if (!arrivals.containsKey(due)) {
                violations.add("lost: " + due + " has no message");
            }
        }
        return new AuditResult(arrivals.size(), 0, violations);
    }
}
