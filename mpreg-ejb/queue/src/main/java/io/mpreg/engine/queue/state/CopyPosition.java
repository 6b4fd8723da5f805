package io.mpreg.engine.queue.state;

/**
 * The place of a copy in the order of delivery. A copy that returns has its former place again.
 *
 * @param priority higher values go first; 0 outside priority queues
 * @param order the place within the priority
 */
public record CopyPosition(int priority, long order) implements Comparable<CopyPosition> {

    /** The position that no copy precedes. */
    public static final CopyPosition START = new CopyPosition(Integer.MAX_VALUE, 0);

    /** The position behind all copies. */
    public static final CopyPosition END = new CopyPosition(Integer.MIN_VALUE, Long.MAX_VALUE);

    CopyPosition next() {
        return new CopyPosition(priority, order + 1);
    }

    CopyPosition endOfPriority() {
        return new CopyPosition(priority, Long.MAX_VALUE);
    }

    public boolean isBefore(CopyPosition other) {
        return compareTo(other) < 0;
    }

    @Override
    public int compareTo(CopyPosition other) {
        return priority != other.priority
                ? Integer.compare(other.priority, priority)
                : Long.compare(order, other.order);
    }
}
