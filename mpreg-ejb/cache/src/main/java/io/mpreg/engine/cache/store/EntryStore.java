package io.mpreg.engine.cache.store;

import io.mpreg.api.Payload;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries of a region, enforces its entry limit and drops expired entries.
 *
 * <p>The listener is notified once of each evicted, expired or replaced entry; the replacement of a
 * {@link EntryAttributes#PLAIN} entry may be skipped. The store may hold locks during that call, so
 * the listener must not call back.
 *
 * <p><b>Threads.</b> Thread-safe. Writes of one key come from one thread at a time.
 */
public interface EntryStore {

    /** Listener for entries that the store drops, and for size changes. */
    @FunctionalInterface
    interface Listener {
        void removed(RegionEntry entry, RemovalReason reason);

        /**
         * Called before an entry is dropped outside the store's locks, so before a writer can find
         * its key vacant. A write may still replace the entry first.
         */
        default void leaving(RegionEntry entry, RemovalReason reason) {}

        /**
         * Reports the size change of a put.
         *
         * @param bytes the change in the charge against the byte limit
         * @param heap the change in heap usage
         */
        default void grew(int bytes, int heap) {}
    }

    /**
     * Returns a value by the fast path and counts a hit; null means the caller must use {@link
     * #read}.
     */
    default @Nullable Payload readHot(String key) {
        return null;
    }

    /** Returns the number of reads of an entry. */
    default long hits(RegionEntry entry) {
        return entry.hits();
    }

    /** Returns the entry of a key and counts an access. */
    @Nullable RegionEntry read(String key);

    /** Returns the entry of a key without counting an access. */
    @Nullable RegionEntry peek(String key);

    /** Adds or replaces an entry and reports the size change to the listener. */
    void put(RegionEntry entry);

    /** Removes an entry without notifying the listener; returns false if it is gone. */
    boolean remove(RegionEntry entry);

    /** Removes an entry to make room and notifies the listener; returns false if it is gone. */
    boolean evict(RegionEntry entry, RemovalReason reason);

    /** Returns a weakly consistent view of the entries. */
    Iterable<RegionEntry> entries();

    /** Returns the next entries to evict, in order. */
    Collection<RegionEntry> evictionCandidates(int count);

    /** Returns the time until an entry expires if it is not accessed, or empty if it never does. */
    Optional<Duration> timeLeft(RegionEntry entry);

    /** Runs deferred maintenance, if any. The call is cheap. */
    default void maintain() {}

    /** Applies all due evictions and expiries. */
    void cleanUp();

    /** Disables {@link #readHot}. */
    default void close() {}

    /** Returns the number of entries. */
    long size();
}
