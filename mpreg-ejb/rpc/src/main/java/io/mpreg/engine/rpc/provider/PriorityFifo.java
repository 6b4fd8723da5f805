package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Priority;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue that is first-in, first-out within each priority. Not thread-safe.
 *
 * @param <T> the tasks, compared by identity
 */
final class PriorityFifo<T> {

    private static final int PRIORITIES = Priority.values().length;

    /** One deque per priority, created on first use. */
    private final @Nullable ArrayDeque<T>[] deques = deques();

    private int size;

    @SuppressWarnings({"unchecked", "rawtypes"}) // there are no generic arrays
    private static <T> @Nullable ArrayDeque<T>[] deques() {
        return new ArrayDeque[PRIORITIES];
    }

    void add(T task, Priority priority) {
        ArrayDeque<T> deque = deques[priority.ordinal()];
        if (deque == null) {
            deque = new ArrayDeque<>();
            deques[priority.ordinal()] = deque;
        }
        deque.add(task);
        size++;
    }

    /** Removes the first task; returns null if there is none. */
    @Nullable T poll() {
        for (int i = 0; size > 0 && i < PRIORITIES; i++) {
            ArrayDeque<T> deque = deques[i];
            T first = deque == null ? null : deque.poll();
            if (first != null) {
                size--;
                return first;
            }
        }
        return null;
    }

    /** Removes a task; returns false if it is absent. */
    boolean remove(T task) {
        for (ArrayDeque<T> deque : deques) {
            if (deque != null && deque.remove(task)) {
                size--;
                return true;
            }
        }
        return false;
    }

    int size() {
        return size;
    }
}
