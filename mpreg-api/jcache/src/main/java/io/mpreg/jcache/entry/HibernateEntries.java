package io.mpreg.jcache.entry;

import io.mpreg.api.Payload;
import io.mpreg.api.spi.Advice;
import io.mpreg.jcache.codec.StoredKey;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes Hibernate's strategy {@code read-write} safe on several nodes. Hibernate gets an entry,
 * decides, and puts an item or a soft lock, all under a lock of one JVM. Here such a put takes
 * effect only if the entry is still what its thread got. After a race an item is dropped, and a
 * lock is held until it times out, so that the entity is read from the database.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class HibernateEntries {
    private static final String SUPPORT = "org.hibernate.cache.spi.support.";
    private static final String ITEM = SUPPORT + "AbstractReadWriteAccess$Item";
    private static final String LOCK = SUPPORT + "AbstractReadWriteAccess$SoftLockImpl";

    /**
     * The name and bytes of the last such entry that a thread got, as JDK types that retain no
     * application.
     */
    @SuppressWarnings("ThreadLocalUsage") // one for each cache
    private final ThreadLocal<Map.Entry<String, byte[]>> got = new ThreadLocal<>();

    private volatile boolean used;

    static boolean includes(@Nullable Object value) {
        return isLock(value) || (value != null && value.getClass().getName().equals(ITEM));
    }

    private static boolean isLock(@Nullable Object value) {
        return value != null && value.getClass().getName().equals(LOCK);
    }

    void read(StoredKey key, @Nullable Payload payload, @Nullable Object value) {
        if (payload != null && includes(value)) {
            if (!used) {
                used = true;
            }
            got.set(Map.entry(key.name(), payload.bytes()));
        } else if (used) {
            got.remove();
        }
    }

    /** Returns the decision about a put by this thread. */
    <K, V> Consumer<Draft<K, V>> put(V value) {
        Map.Entry<String, byte[]> last = got.get();
        got.remove();
        return draft -> {
            byte[] seen =
                    last != null && last.getKey().equals(draft.stored.name())
                            ? last.getValue()
                            : null;
            V found = draft.found();
            if (Arrays.equals(
                    seen,
                    includes(found) ? Objects.requireNonNull(draft.payload()).bytes() : null)) {
                draft.put(value);
            } else if (isLock(value)) {
                draft.put(held(value));
            } else if (seen != null && found != null && isLock(found)) {
                // The item may end an update, of which that lock knows nothing.
                draft.put(held(found));
            }
        };
    }

    /**
     * Adds a holder that never unlocks. Hibernate is called by name, since the application has it.
     */
    private static <V> V held(V lock) {
        try {
            Class<?> clock =
                    Class.forName(
                            SUPPORT + "SimpleTimestamper", true, lock.getClass().getClassLoader());
            long timeout =
                    ((Number) clock.getMethod("next").invoke(null)).longValue()
                            + ((Number) clock.getMethod("timeOut").invoke(null)).longValue();
            lock.getClass()
                    .getMethod("lock", long.class, UUID.class, long.class)
                    .invoke(lock, timeout, new UUID(0, 0), 0L);
        } catch (ReflectiveOperationException e) {
            Advice.warn(
                    "the soft locks of this Hibernate are unknown, so an entity that two nodes update at once can stay stale; give its region a ttl: "
                            + e);
        }
        return lock;
    }
}
