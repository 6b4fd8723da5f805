package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries in flight, ordered by acknowledgement deadline. All start with the same timeout,
 * so a linked list suffices; only extended ones and those of leases are sorted. Guarded by the
 * queue's lock.
 */
final class AckTimeouts<D extends TimedDelivery<D>> {

    private final TreeSet<D> sorted =
            new TreeSet<>(
                    Comparator.comparingLong((D d) -> d.deadline)
                            .thenComparingLong(d -> d.number()));
    private @Nullable D first;
    private @Nullable D last;
    private int size;

    /** The deliveries by number; null until the first search, which few queues have. */
    private @Nullable Map<Long, D> byNumber;

    int size() {
        return size;
    }

    long next() {
        long list = first == null ? Deadlines.NEVER : first.deadline;
        return sorted.isEmpty() ? list : Math.min(list, sorted.first().deadline);
    }

    void add(D delivery, long deadline) {
        delivery.deadline = deadline;
        delivery.before = last;
        if (last == null) {
            first = delivery;
        } else {
            last.after = delivery;
        }
        last = delivery;
        count(delivery);
    }

    /** Adds a delivery whose deadline may be before that of the last one. */
    void insert(D delivery, long deadline) {
        sort(delivery, deadline);
        count(delivery);
    }

    private void count(D delivery) {
        size++;
        if (byNumber != null) {
            byNumber.put(delivery.number(), delivery);
        }
    }

    @Nullable D find(long number) {
        if (byNumber == null) {
            Map<Long, D> all = new HashMap<>();
            forEach(delivery -> all.put(delivery.number(), delivery));
            byNumber = all;
        }
        return byNumber.get(number);
    }

    void remove(D delivery) {
        unlink(delivery);
        size--;
        if (byNumber != null) {
            byNumber.remove(delivery.number());
        }
    }

    private void unlink(D delivery) {
        if (delivery.sorted) {
            sorted.remove(delivery);
            return;
        }
        if (delivery.before == null) {
            first = delivery.after;
        } else {
            delivery.before.after = delivery.after;
        }
        if (delivery.after == null) {
            last = delivery.before;
        } else {
            delivery.after.before = delivery.before;
        }
        delivery.before = null;
        delivery.after = null;
    }

    /** Changes the deadline of a delivery. */
    void extend(D delivery, long deadline) {
        unlink(delivery);
        delivery.extended = true;
        sort(delivery, deadline);
    }

    private void sort(D delivery, long deadline) {
        delivery.sorted = true;
        delivery.deadline = deadline;
        sorted.add(delivery);
    }

    /** Returns the overdue deliveries without removing them. */
    List<D> due(long now) {
        List<D> due = new ArrayList<>();
        for (D d = first; d != null && d.deadline <= now; d = d.after) {
            due.add(d);
        }
        for (D d : sorted) {
            if (d.deadline > now) {
                break;
            }
            due.add(d);
        }
        return due;
    }

    /** Returns the matching deliveries without removing them. */
    List<D> select(Predicate<D> wanted) {
        List<D> chosen = new ArrayList<>();
        forEach(
                d -> {
                    if (wanted.test(d)) {
                        chosen.add(d);
                    }
                });
        return chosen;
    }

    void forEach(Consumer<D> sink) {
        for (D d = first; d != null; d = d.after) {
            sink.accept(d);
        }
        sorted.forEach(sink);
    }
}
