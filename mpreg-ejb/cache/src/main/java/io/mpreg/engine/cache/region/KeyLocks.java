package io.mpreg.engine.cache.region;

import io.mpreg.engine.cache.spi.KeyRef;
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;

/*
 * Lock order: a thread holds at most one key lock. Under it, the thread may use the indexes and the store, whose locks come second. The store's listener takes no key lock, runs no application code and dispatches no message.
 */
/** Striped locks that serialize the writes of each key. */
final class KeyLocks {

    private static final int COUNT = 256;

    private final ReentrantLock[] locks = new ReentrantLock[COUNT];

    KeyLocks() {
        Arrays.setAll(locks, stripe -> new ReentrantLock());
    }

    ReentrantLock of(KeyRef id) {
        return of(id.region(), id.key());
    }

    ReentrantLock of(String region, String key) {
        int hash = 31 * region.hashCode() + key.hashCode();
        return locks[(hash ^ hash >>> 16) & COUNT - 1];
    }
}
