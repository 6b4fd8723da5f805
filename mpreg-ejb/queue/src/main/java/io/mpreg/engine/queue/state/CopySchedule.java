package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending delays, backoffs and expiries of a queue. The delays are sorted, so that they can be
 * listed from any position on. Obsolete expiries are removed lazily. Guarded by the queue's lock.
 *
 * @param <C> a copy
 */
final class CopySchedule<C> {
    private static final int COMPACT_FROM = 1024;

    /** The latest due time. Its position in the order of browsing precedes those of a stream. */
    private static final long ENDLESS = Deadlines.NEVER - 1;

    private final Predicate<C> mayExpire;
    private final TreeSet<Due<C>> delays = new TreeSet<>();
    private final Map<C, Due<C>> byCopy = new HashMap<>(0);
    private PriorityQueue<Due<C>> expiries = new PriorityQueue<>();
    private long count;
    private int stale;

    /** Creates an empty schedule, with the test that an expiry is not obsolete. */
    CopySchedule(Predicate<C> mayExpire) {
        this.mayExpire = mayExpire;
    }

    /** Returns the earliest due time. */
    long next() {
        Due<C> first = first();
        return first == null || first.at == ENDLESS ? Deadlines.NEVER : first.at;
    }

    private @Nullable Due<C> first() {
        Due<C> expiry = expiries.peek();
        return delays.isEmpty() || (expiry != null && expiry.compareTo(delays.first()) < 0)
                ? expiry
                : delays.first();
    }

    int delayed() {
        return delays.size();
    }

    boolean isDelayed(C copy) {
        return byCopy.containsKey(copy);
    }

    void delay(C copy, long due) {
        add(new Due<>(Math.min(due, ENDLESS), count++, copy, false));
    }

    /** Gives the delay of a copy its former place among those with the same end. */
    void renumber(C copy, long number) {
        long due = dueOf(copy);
        cancel(copy);
        add(new Due<>(due, number, copy, false));
    }

    /** Returns the number of the delay of a copy, which must have one. */
    long numberOf(C copy) {
        return Objects.requireNonNull(byCopy.get(copy)).number;
    }

    private void add(Due<C> delay) {
        delays.add(delay);
        byCopy.put(delay.copy, delay);
    }

    void expire(C copy, long due) {
        expiries.add(new Due<>(due, count++, copy, true));
    }

    /** Returns the end of the delay of a copy, which must have one. */
    long dueOf(C copy) {
        return Objects.requireNonNull(byCopy.get(copy)).at;
    }

    /** Removes the delay of a copy, which must have one. */
    void cancel(C copy) {
        delays.remove(Objects.requireNonNull(byCopy.remove(copy)));
    }

    /** Counts an obsolete expiry, and compacts the heap if there are many. */
    void stale() {
        stale++;
        if (stale > COMPACT_FROM && stale > expiries.size() / 2) {
            PriorityQueue<Due<C>> kept = new PriorityQueue<>();
            expiries.stream().filter(due -> mayExpire.test(due.copy)).forEach(kept::add);
            expiries = kept;
            stale = 0;
        }
    }

    /** Removes and returns the earliest item that is due, if any. */
    @Nullable Due<C> poll(long now) {
        Due<C> first;
        while ((first = first()) != null && first.at <= now) {
            if (!first.end) {
                cancel(first.copy);
                return first;
            }
            expiries.poll();
            if (mayExpire.test(first.copy)) {
                return first;
            }
            stale = Math.max(0, stale - 1);
        }
        return null;
    }

    /** Visits the delayed copies, earliest first. */
    void forEachDelayed(Consumer<C> sink) {
        delays.forEach(due -> sink.accept(due.copy));
    }

    /** Returns a view of the delays behind a due time and number, earliest first. */
    Iterable<Due<C>> after(long at, long number) {
        return delays.isEmpty()
                ? List.of()
                : delays.tailSet(new Due<>(at, number, delays.first().copy, false), false);
    }

    /** Returns the delayed copies, earliest first. */
    List<C> allDelayed() {
        return delays.stream().map(Due::copy).toList();
    }

    /**
     * One scheduled item.
     *
     * @param end true for an expiry, false for the end of a delay
     */
    record Due<C>(long at, long number, C copy, boolean end) implements Comparable<Due<C>> {
        @Override
        public int compareTo(Due<C> other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }
}
