package io.mpreg.api.spi;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The bytes that one HTTP request has put into caches, for a container that writes a session
 * several times. A put of the same bytes is left out: it could undo the change that the user's next
 * request has made on another server.
 *
 * <p><b>Threads.</b> For one thread at a time.
 *
 * @since 0.4
 */
public final class RepeatedPuts {
    private static final ThreadLocal<RepeatedPuts> CURRENT = new ThreadLocal<>();

    private final Map<String, byte[]> written = new HashMap<>();

    /** Creates an empty record. */
    public RepeatedPuts() {}

    /** Records and filters the puts of an action on this thread. */
    public void during(Runnable action) {
        CURRENT.set(this);
        try {
            action.run();
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns the keys that were put. */
    public List<String> keys() {
        return List.copyOf(written.keySet());
    }

    /** Forgets a key whose entry was removed. */
    public static void removed(Object key) {
        RepeatedPuts puts = CURRENT.get();
        if (puts != null && key instanceof String name) {
            puts.written.remove(name);
        }
    }

    /** Runs a put, unless the thread's request has made the same one. */
    public static void once(Object key, Object value, Runnable put) {
        RepeatedPuts puts = CURRENT.get();
        if (puts == null || !(key instanceof String name) || !(value instanceof byte[] bytes)) {
            put.run();
        } else if (!Arrays.equals(puts.written.get(name), bytes)) {
            put.run();
            puts.written.put(name, bytes);
        }
    }
}
