package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries in flight, ordered by acknowledgement deadline. All start with the same timeout,
 * so a linked list suffices; only extended ones are sorted. Guarded by the queue's lock.
 */
final class AckTimeouts {

    private final TreeSet<DeliveryState> extended =
            new TreeSet<>(
                    Comparator.comparingLong((DeliveryState d) -> d.deadline)
                            .thenComparingLong(d -> d.number));
    private @Nullable DeliveryState first;
    private @Nullable DeliveryState last;
    private int size;

    int size() {
        return size;
    }

    long next() {
        long list = first == null ? Deadlines.NEVER : first.deadline;
        return extended.isEmpty() ? list : Math.min(list, extended.first().deadline);
    }

    void add(DeliveryState delivery) {
        delivery.before = last;
        if (last == null) {
            first = delivery;
        } else {
            last.after = delivery;
        }
        last = delivery;
        size++;
    }

    void remove(DeliveryState delivery) {
        size--;
        if (delivery.extended) {
            extended.remove(delivery);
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
    void extend(DeliveryState delivery, long deadline) {
        remove(delivery);
        delivery.extended = true;
        delivery.deadline = deadline;
        extended.add(delivery);
        size++;
    }

    /** Returns the overdue deliveries without removing them. */
    List<DeliveryState> due(long now) {
        List<DeliveryState> due = new ArrayList<>();
        for (DeliveryState d = first; d != null && d.deadline <= now; d = d.after) {
            due.add(d);
        }
        for (DeliveryState d : extended) {
            if (d.deadline > now) {
                break;
            }
            due.add(d);
        }
        return due;
    }

    /** Returns the matching deliveries without removing them. */
    List<DeliveryState> select(Predicate<DeliveryState> wanted) {
        List<DeliveryState> chosen = new ArrayList<>();
        forEach(
                d -> {
                    if (wanted.test(d)) {
                        chosen.add(d);
                    }
                });
        return chosen;
    }

    void forEach(Consumer<DeliveryState> sink) {
        for (DeliveryState d = first; d != null; d = d.after) {
            sink.accept(d);
        }
        extended.forEach(sink);
    }
}
