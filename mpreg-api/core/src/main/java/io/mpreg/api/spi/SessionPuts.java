package io.mpreg.api.spi;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The attributes that one HTTP request puts into the cache of its session. The container puts each
 * attribute that the request has touched, one by one, and may do so several times. Here they
 * gather, to be stored together.
 *
 * <p>A repeated put of the same bytes is left out: it could undo the change that the user's next
 * request has made on another server.
 *
 * <p><b>Threads.</b> For one thread at a time.
 *
 * @since 0.4
 */
public final class SessionPuts {
    private static final ThreadLocal<SessionPuts> CURRENT = new ThreadLocal<>();

    private final Map<String, byte[]> written = new HashMap<>();
    private final Map<String, byte[]> waiting = new HashMap<>();
    private final Set<String> failed = new HashSet<>();
    private Consumer<Map<String, byte[]>> cache = none -> {};

    /** Creates an empty record. */
    public SessionPuts() {}

    /** Returns the puts of the session that this thread is writing, or null. */
    public static @Nullable SessionPuts current() {
        return CURRENT.get();
    }

    /** Gathers the puts of an action on this thread. The action must end with a {@link #flush}. */
    public void during(Runnable action) {
        CURRENT.set(this);
        try {
            action.run();
        } finally {
            CURRENT.remove();
        }
    }

    /** Notes a put, which the next flush passes to a cache. */
    public void put(String key, byte[] value, Consumer<Map<String, byte[]>> to) {
        if (!to.equals(cache) || waiting.containsKey(key)) {
            flush();
            cache = to;
        }
        if (!Arrays.equals(written.get(key), value)) {
            waiting.put(key, value);
        }
    }

    /** Stores the gathered puts, or throws the cache's failure. */
    public void flush() {
        if (!waiting.isEmpty()) {
            Map<String, byte[]> batch = Map.copyOf(waiting);
            waiting.clear();
            written.keySet().removeAll(batch.keySet());
            failed.addAll(batch.keySet());
            cache.accept(batch);
            failed.removeAll(batch.keySet());
            written.putAll(batch);
        }
    }

    /** Forgets a key whose entry is about to be removed. */
    public void removed(String key) {
        waiting.remove(key);
        written.remove(key);
    }

    /** Returns the keys that were stored. */
    public List<String> keys() {
        return List.copyOf(written.keySet());
    }

    /** Returns the keys of the puts that have failed after the container took them for done. */
    public List<String> failed() {
        return List.copyOf(failed);
    }
}
