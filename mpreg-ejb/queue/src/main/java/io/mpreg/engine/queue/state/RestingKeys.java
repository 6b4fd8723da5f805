package io.mpreg.engine.queue.state;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ordering keys of a group that stay with a consumer although they have no message now. Beyond
 * {@link #MAX_BYTES} the key that has rested longest is forgotten, which breaks no order. Guarded
 * by the queue's lock.
 *
 * @param <O> the owner of a key
 */
final class RestingKeys<O> {

    private static final int MAX_BYTES = 2 << 20;
    private static final int ENTRY_BYTES = 96;

    private final Map<String, O> owners = new LinkedHashMap<>();
    private final Runnable onForgotten;
    private int bytes;

    RestingKeys(Runnable onForgotten) {
        this.onForgotten = onForgotten;
    }

    /** Adds a key whose last message has ended. */
    void add(String key, O owner) {
        owners.put(key, owner);
        bytes += bytes(key);
        Iterator<String> oldest = owners.keySet().iterator();
        while (bytes > MAX_BYTES) {
            bytes -= bytes(oldest.next());
            oldest.remove();
            onForgotten.run();
        }
    }

    /** Removes a key that has a message again, and returns its owner, if it has one. */
    @Nullable O remove(String key) {
        O owner = owners.remove(key);
        bytes -= owner == null ? 0 : bytes(key);
        return owner;
    }

    /** Removes the keys of an owner that has ended. */
    void removeAll(O owner) {
        Iterator<Map.Entry<String, O>> entries = owners.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<String, O> entry = entries.next();
            if (entry.getValue().equals(owner)) {
                bytes -= bytes(entry.getKey());
                entries.remove();
            }
        }
    }

    private static int bytes(String key) {
        return ENTRY_BYTES + Character.BYTES * key.length();
    }
}
