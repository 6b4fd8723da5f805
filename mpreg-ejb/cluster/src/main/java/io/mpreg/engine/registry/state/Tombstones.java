package io.mpreg.engine.registry.state;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The ids of the most recently deleted definitions. Stored data is destroyed only for an id in
 * here, never because its definition is missing.
 *
 * <p><b>Threads.</b> One thread changes it; any thread may call {@link #contains}.
 */
public final class Tombstones {
    /** The limit; the oldest go first. */
    static final int MAX_IDS = 100_000;

    /** The approximate heap size of an id. */
    static final int BYTES = 64;

    private final Set<Long> ids = ConcurrentHashMap.newKeySet();
    private final ArrayDeque<Long> order = new ArrayDeque<>();

    public boolean contains(long id) {
        return ids.contains(id);
    }

    public int size() {
        return ids.size();
    }

    /** Returns the ids, oldest first. */
    public List<Long> all() {
        return List.copyOf(order);
    }

    public void addAll(Collection<Long> more) {
        for (Long id : more) {
            if (ids.add(id)) {
                order.add(id);
            }
            if (order.size() > MAX_IDS) {
                ids.remove(order.remove());
            }
        }
    }

    public void removeAll(Collection<Long> some) {
        if (!some.isEmpty()) {
            some.forEach(ids::remove);
            order.removeIf(id -> !ids.contains(id));
        }
    }
}
