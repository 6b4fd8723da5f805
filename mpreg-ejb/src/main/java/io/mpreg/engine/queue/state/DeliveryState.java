package io.mpreg.engine.queue.state;

import io.mpreg.engine.time.Deadlines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue's view of a delivery. A subclass adds the content for the listener. Guarded by the
 * queue's lock, except for the volatile fields.
 */
public abstract class DeliveryState {

    final long number;
    private final @Nullable Copy copy;

    volatile boolean settled;

    /** True while it counts among the {@link ConsumerState#buffered} ones. */
    private boolean buffered;

    /** The monotonic time before which it does not time out. */
    long aliveUntil = Long.MIN_VALUE;

    // The position in AckTimeouts.
    long deadline;
    boolean extended;
    private @Nullable DeliveryState before;
    private @Nullable DeliveryState after;

    private volatile long handedAt = -1;

    /**
     * Creates a delivery. The copy is null for a FIRE_AND_FORGET message, which is never settled.
     */
    protected DeliveryState(@Nullable Copy copy, long number) {

        this.copy = copy;
        this.number = number;
    }

    /** Returns the approximate heap size of a FIRE_AND_FORGET delivery. */
    protected abstract int heapBytes();

    protected abstract ConsumerState consumer();

    /** Returns the number that tells this delivery from all others of its queue. */
    public final long number() {
        return number;
    }

    public final boolean hasCopy() {
        return copy != null;
    }

    public final Copy copy() {
        return Objects.requireNonNull(copy, "a FIRE_AND_FORGET delivery has no copy");
    }

    /** Records that the delivery waits in a buffer; returns false if it is settled already. */
    public final boolean enterBuffer() {
        if (!settled && !buffered) {
            buffered = true;
            consumer().buffered++;
        }
        return buffered;
    }

    /** Records that the delivery has left its buffer, if it was in one. */
    public final void leaveBuffer() {
        if (buffered) {
            buffered = false;
            consumer().buffered--;
        }
    }

    public final boolean isSettled() {
        return settled;
    }

    /**
     * Returns the monotonic nanoseconds at which the listener got the delivery; negative until
     * then.
     */
    public final long handedAt() {
        return handedAt;
    }

    /**
     * Records the hand-over to the listener. This is the only input that comes without the lock.
     */
    public final void handed(long nanos) {
        handedAt = nanos;
    }

    /**
     * The deliveries in flight, ordered by acknowledgement deadline. All start with the same
     * timeout, so a linked list suffices; only extended ones are sorted. Guarded by the queue's
     * lock.
     */
    static final class AckTimeouts {

        private final TreeSet<DeliveryState> extended =
                new TreeSet<>(
                        Comparator.comparingLong((DeliveryState d) -> d.deadline)
                                .thenComparingLong(d -> d.number));
        private @Nullable DeliveryState first;
        private @Nullable DeliveryState last;
        private int size;

        /** The deliveries by number; null until the first search, which few queues have. */
        private @Nullable Map<Long, DeliveryState> byNumber;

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
            if (byNumber != null) {
                byNumber.put(delivery.number, delivery);
            }
        }

        @Nullable DeliveryState find(long number) {
            if (byNumber == null) {
                Map<Long, DeliveryState> all = new HashMap<>();
                forEach(delivery -> all.put(delivery.number, delivery));
                byNumber = all;
            }
            return byNumber.get(number);
        }

        void remove(DeliveryState delivery) {
            unlink(delivery);
            size--;
            if (byNumber != null) {
                byNumber.remove(delivery.number);
            }
        }

        private void unlink(DeliveryState delivery) {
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
            unlink(delivery);
            delivery.extended = true;
            delivery.deadline = deadline;
            extended.add(delivery);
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
}
