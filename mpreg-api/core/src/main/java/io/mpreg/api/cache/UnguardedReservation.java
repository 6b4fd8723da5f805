package io.mpreg.api.cache;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The fallback reservation for caches that cannot detect a change to the key. */
record UnguardedReservation(CacheClient region, String key, PutOptions options, AtomicBoolean over)
        implements CacheReservation {

    @Override
    public String generation() {
        return "";
    }

    @Override
    public boolean keep(@Nullable Object value) {
        return keep(value, options);
    }

    @Override
    public boolean keep(@Nullable Object value, PutOptions how) {
        return over.compareAndSet(false, true)
                && region.put(key, value, how.ifAbsent(true)).stored();
    }

    @Override
    public void close() {
        over.set(true);
    }
}
