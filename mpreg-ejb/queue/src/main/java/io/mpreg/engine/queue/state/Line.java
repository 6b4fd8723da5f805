package io.mpreg.engine.queue.state;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Deliverable copies in their order. A range includes its first position and excludes its second.
 * Guarded by the queue's lock.
 */
interface Line {

    /** Returns the position of the first copy in a range; null if the range has none. */
    @Nullable CopyPosition first(CopyPosition from, CopyPosition to);

    /** Visits the copies in a range until the sink returns false. */
    void visit(CopyPosition from, CopyPosition to, Predicate<Candidate> sink);

    /** Returns whether a position has a copy. */
    default boolean has(CopyPosition position) {
        return first(position, position.next()) != null;
    }

    /** An observer of the copies that become deliverable in a line. */
    @FunctionalInterface
    interface Watcher {
        /**
         * Reports a copy.
         *
         * @param newest true if only later arrivals will follow it in its priority
         */
        void entered(CopyPosition position, boolean newest);
    }
}
