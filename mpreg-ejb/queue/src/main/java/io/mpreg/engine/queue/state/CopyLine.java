package io.mpreg.engine.queue.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Deliverable copies, which leave at the head or by their position. A copy that ends while it waits
 * stays until it reaches the head, or the ended ones outnumber the others. Guarded by the queue's
 * lock.
 *
 * @param <C> a copy
 */
final class CopyLine<C> implements Line {

    /** The sorted copies of a line, including ended ones. */
    interface Order<C> {

        /** Returns false if a copy has ended while it waited. */
        boolean isReady(C copy);

        CopyPosition positionOf(C copy);

        Candidate describe(C copy);

        void insert(C copy);

        /** Returns the first copy. */
        @Nullable C peek();

        /** Removes and returns the first copy. */
        @Nullable C poll();

        /** Removes and returns the ready copy at a position. */
        @Nullable C remove(CopyPosition position);

        /** Removes the copies that are no longer ready. The others keep their identity. */
        void removeEnded();

        /**
         * Shows the copies from a position on until the sink returns false. Packed copies stay
         * packed, so the sink gets stand-ins for them.
         */
        boolean show(CopyPosition from, Predicate<C> sink);
    }

    /** The number of ended copies that are never worth a pass over the line. */
    private static final int FEW_ENDED = 1024;

    private final Order<C> order;
    private int size;
    private int ended;

    /** Null while no consumer watches. */
    private @Nullable Map<Choice, Watcher> watchers;

    CopyLine(Order<C> order) {
        this.order = order;
    }

    /** Returns the number of copies that have not ended. */
    int size() {
        return size;
    }

    /** Adds a copy, and tells the watchers; see {@link Watcher#entered}. */
    void add(C copy, boolean newest) {
        order.insert(copy);
        size++;
        if (watchers != null) {
            CopyPosition position = order.positionOf(copy);
            watchers.values().forEach(watcher -> watcher.entered(position, newest));
        }
    }

    /** Removes and returns the first copy. */
    @Nullable C take() {
        while (size > 0) {
            C copy = order.poll();
            if (copy == null) {
                throw new IllegalStateException(size + " deliverable copies are missing");
            }
            if (order.isReady(copy)) {
                size--;
                return copy;
            }
            ended--;
        }
        return null;
    }

    /** Removes and returns the copy at a position, which must have one. */
    C take(CopyPosition position) {
        C copy = Objects.requireNonNull(order.remove(position), "no copy at the position");
        size--;
        return copy;
    }

    /** Removes a copy of this line, whether or not it has ended. */
    void remove(C copy) {
        if (order.isReady(copy)) {
            take(order.positionOf(copy));
        } else {
            size--;
            ended++;
        }
    }

    /** Frees the heap of the ended copies if they are many; else only takes would do that. */
    void sweep() {
        if (ended > size + FEW_ENDED) {
            removeEnded();
        }
    }

    void removeEnded() {
        order.removeEnded();
        ended = 0;
    }

    void watch(Choice choice, Watcher watcher) {
        watchers = watchers == null ? new LinkedHashMap<>() : watchers;
        watchers.put(choice, watcher);
    }

    void unwatch(Choice choice) {
        if (watchers != null && watchers.remove(choice) != null && watchers.isEmpty()) {
            watchers = null;
        }
    }

    @Override
    public @Nullable CopyPosition first(CopyPosition from, CopyPosition to) {
        C first = firstCopy(from, to);
        return first == null ? null : order.positionOf(first);
    }

    /** Returns the copy at a position, which must have one; a stand-in if it is packed. */
    C at(CopyPosition position) {
        return Objects.requireNonNull(firstCopy(position, position.next()));
    }

    private @Nullable C firstCopy(CopyPosition from, CopyPosition to) {
        C head;
        while (ended > 0 && (head = order.peek()) != null && !order.isReady(head)) {
            order.poll();
            ended--;
        }
        List<C> first = new ArrayList<>(1);
        show(from, to, copy -> !first.add(copy));
        return first.isEmpty() ? null : first.get(0);
    }

    @Override
    public void visit(CopyPosition from, CopyPosition to, Predicate<Candidate> sink) {
        show(from, to, copy -> sink.test(order.describe(copy)));
    }

    private void show(CopyPosition from, CopyPosition to, Predicate<C> sink) {
        order.show(
                from,
                copy ->
                        order.positionOf(copy).isBefore(to)
                                && (!order.isReady(copy) || sink.test(copy)));
    }
}
