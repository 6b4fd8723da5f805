package io.mpreg.wire.cache;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The way in which both kinds of client run {@code applyAll}. <b>Threads.</b> Stateless. */
public final class OverlappingChanges {
    /** The limit of one caller's changes that are under way. */
    private static final int WINDOW = 128;

    private OverlappingChanges() {}

    /**
     * Makes the changes. After a failure it begins no further one, waits for those under way, and
     * throws.
     *
     * @param begin starts a change, and returns the wait for its result
     */
    public static <C, R> Map<String, R> run(
            Map<String, C> changes, BiFunction<String, C, Supplier<R>> begin) {
        Map<String, R> results = new LinkedHashMap<>();
        ArrayDeque<Runnable> open = new ArrayDeque<>();
        Iterator<Map.Entry<String, C>> rest = changes.entrySet().iterator();
        RuntimeException first = null;
        while (!open.isEmpty() || (first == null && rest.hasNext())) {
            try {
                if (first == null && rest.hasNext() && open.size() < WINDOW) {
                    Map.Entry<String, C> next = rest.next();
                    Supplier<R> result = begin.apply(next.getKey(), next.getValue());
                    open.add(() -> results.put(next.getKey(), result.get()));
                } else {
                    open.remove().run();
                }
            } catch (RuntimeException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
        return results;
    }
}
