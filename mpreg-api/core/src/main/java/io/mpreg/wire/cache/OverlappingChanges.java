package io.mpreg.wire.cache;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregUnavailableException;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The way in which both kinds of client run {@code applyAll}. <b>Threads.</b> Stateless. */
public final class OverlappingChanges {
    /** The limit of one caller's changes that are under way. */
    private static final int WINDOW = 128;

    private OverlappingChanges() {}

    /**
     * Makes the changes, and reports the failures when all have ended. Once the node is
     * unavailable, the changes that have not begun fail likewise, because each would wait for it
     * again.
     *
     * @param begin starts a change, and returns the wait for its result
     */
    public static <C, R> Map<String, R> run(
            Map<String, C> changes,
            BiFunction<String, C, Supplier<R>> begin,
            BiConsumer<String, MpregException> failures) {
        Map<String, R> results = new LinkedHashMap<>();
        Map<String, MpregException> failed = new LinkedHashMap<>();
        ArrayDeque<Map.Entry<String, Supplier<R>>> open = new ArrayDeque<>();
        ArrayDeque<Map.Entry<String, C>> rest = new ArrayDeque<>(changes.entrySet());
        while (!open.isEmpty() || !rest.isEmpty()) {
            boolean begins = !rest.isEmpty() && open.size() < WINDOW;
            String key = begins ? rest.element().getKey() : open.element().getKey();
            try {
                if (begins) {
                    open.add(Map.entry(key, begin.apply(key, rest.remove().getValue())));
                } else {
                    results.put(key, open.remove().getValue().get());
                }
            } catch (MpregException e) {
                failed.put(key, e);
                while (e instanceof MpregUnavailableException && !rest.isEmpty()) {
                    failed.put(rest.remove().getKey(), e);
                }
            }
        }
        failed.forEach(failures);
        return results;
    }
}
