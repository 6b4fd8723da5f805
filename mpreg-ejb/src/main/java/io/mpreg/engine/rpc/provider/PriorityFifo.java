package io.mpreg.engine.rpc.provider;

import io.mpreg.api.Priority;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that wait for their turn: the most urgent first, among equals the one that came first.
 * <b>Not</b> safe for use by several threads.
 *
 * @param <T> what waits; compared by identity
 */
final class PriorityFifo<T> {

    private static final int PRIORITIES = Priority.values().length;

    /** A line for each priority, made when the first task of it waits. */
    private final @Nullable ArrayDeque<T>[] lines = lines();

    private int size;

    @SuppressWarnings({"unchecked", "rawtypes"}) // there are no generic arrays
    private static <T> @Nullable ArrayDeque<T>[] lines() {
        return new ArrayDeque[PRIORITIES];
    }

    void add(T task, Priority priority) {
        ArrayDeque<T> line = lines[priority.ordinal()];
        if (line == null) {
            line = new ArrayDeque<>();
            lines[priority.ordinal()] = line;
        }
        line.add(task);
        size++;
    }

    /** Takes out the first task; null if none waits. */
    @Nullable T poll() {
        for (int i = 0; size > 0 && i < PRIORITIES; i++) {
            ArrayDeque<T> line = lines[i];
            T first = line == null ? null : line.poll();
            if (first != null) {
                size--;
                return first;
            }
        }
        return null;
    }

    /** Takes a task out; false if it does not wait. */
    boolean remove(T task) {
        for (ArrayDeque<T> line : lines) {
            if (line != null && line.remove(task)) {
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
