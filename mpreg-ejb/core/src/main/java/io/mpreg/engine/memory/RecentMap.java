package io.mpreg.engine.memory;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A map with a limit of entries, which forgets the oldest entry when a new one exceeds it.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class RecentMap<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1L;

    private final int limit;

    private RecentMap(int limit, boolean byUse) {
        super(16, 0.75f, byUse);
        this.limit = limit;
    }

    /** Returns a map of the keys added last. A new value does not make its key younger. */
    public static <K, V> Map<K, V> lastAdded(int limit) {
        return new RecentMap<>(limit, false);
    }

    /** Returns a map of the keys read or written last. */
    public static <K, V> Map<K, V> lastUsed(int limit) {
        return new RecentMap<>(limit, true);
    }

    /** Returns a set of the elements added last. */
    public static <E> Set<E> setOfLastAdded(int limit) {
        return Collections.newSetFromMap(lastAdded(limit));
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > limit;
    }
}
