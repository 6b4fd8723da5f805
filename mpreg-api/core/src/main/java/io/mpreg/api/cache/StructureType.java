package io.mpreg.api.cache;

/**
 * The data structure types and their operations.
 *
 * @since 0.1
 */
public enum StructureType {
    /**
     * A set. {@code add}, {@code remove} and {@code contains} return whether the value was added,
     * removed or found; {@code members} lists the values; {@code size} and {@code clear} return a
     * count.
     */
    SET,
    /**
     * A list. {@code append}, {@code prepend} and {@code insert} return the new size; {@code get},
     * {@code remove} and {@code pop} return the element or null; {@code slice} returns the elements
     * from {@code from} to before {@code to}; {@code size} and {@code clear} return a count.
     * Negative positions count from the end.
     */
    LIST,
    /**
     * A map. {@code get} returns the value or null; {@code put} and {@code remove} return the
     * previous value or null; {@code entries} returns {@code [{"field", "value"}]}. It also has
     * {@code contains}, {@code keys}, {@code values}, {@code size} and {@code clear}.
     */
    MAP,
    /**
     * A number. {@code increment}, {@code decrement}, {@code set}, {@code get} and {@code reset}
     * return its value after the operation.
     */
    COUNTER,
    /**
     * A set ordered by score. {@code add} and {@code remove} return whether the member was new or
     * present; {@code score} and {@code rank} (from 0) return null for a missing member; {@code
     * range} works like a list's {@code slice}. It also has {@code size} and {@code clear}.
     */
    SORTED_SET,
    /**
     * A queue. {@code enqueue} and {@code size} return the size; {@code dequeue} and {@code peek}
     * return the first element or null.
     */
    QUEUE,
    /**
     * A stack. {@code push} and {@code size} return the size; {@code pop} and {@code peek} return
     * the last element or null.
     */
    STACK
}
