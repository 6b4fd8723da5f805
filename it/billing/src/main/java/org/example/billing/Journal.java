package org.example.billing;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The steps that the beans of this server have taken, for the page. It is in memory, and no
 * rollback undoes it.
 */
@ApplicationScoped
public class Journal {

    private static final int KEPT = 15;

    /** A step in the life of an invoice. */
    public enum Step {
        SENT,
        PAID,
        REVIEWED,
        ROLLED_BACK
    }

    /** A step of one invoice; {@code delivery} counts the attempts, and is 0 for a send. */
    public record Entry(long time, Step step, Invoice invoice, int delivery) {}

    /** The totals of all steps, and the latest ones. */
    public record Summary(Map<Step, Long> totals, List<Entry> latest) {}

    private final Map<Step, Long> totals = new EnumMap<>(Step.class);
    private final Deque<Entry> latest = new ArrayDeque<>();

    public synchronized void add(Step step, Invoice invoice, int delivery) {
        totals.merge(step, 1L, Long::sum);
        latest.addFirst(new Entry(System.currentTimeMillis(), step, invoice, delivery));
        if (latest.size() > KEPT) {
            latest.removeLast();
        }
    }

    public synchronized Summary summary() {
        return new Summary(Map.copyOf(totals), List.copyOf(latest));
    }
}
