package io.mpreg.engine.cache.store;

import io.mpreg.api.Payload;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the entries of a region within its number of entries, and drops those whose time is over.
 *
 * <p>Every entry that leaves, for whatever reason, is told once to the listener that the store was
 * made with; perhaps not if it was kept as {@link EntryAttributes#PLAIN} and another one took its
 * place. The listener is called while the store may hold locks, so it must not call back.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Writes of one key come from one thread
 * at a time.
 */
public interface EntryStore {

    /** Is told of entries that left. */
    @FunctionalInterface
    interface Listener {
        void removed(RegionEntry entry, RemovalReason reason);

        /**
         * An entry was put in the place of whatever its key had.
         *
         * @param bytes how many bytes more it counts than that against the limit
         * @param heap how many bytes more it takes
         */
        default void grew(int bytes, int heap) {}
    }

    /**
     * The value of a key, which counts as a use of it and as a hit of its entry; null if the entry
     * has to be looked at.
     */
    default @Nullable Payload readHot(String key) {
        return null;
    }

    /** How often an entry was read. */
    default long hits(RegionEntry entry) {
        return entry.hits();
    }

    /** The entry of a key, which counts as a use of it. */
    @Nullable RegionEntry read(String key);

    /** The entry of a key, which does not count as a use of it. */
    @Nullable RegionEntry peek(String key);

    /** Puts an entry in the place of whatever its key had, and tells the listener how it grew. */
    void put(RegionEntry entry);

    /** Takes an entry out; false if it is not there any more. */
    boolean remove(RegionEntry entry);

    /** Removes an entry to make room and notifies the listener; returns false if it is gone. */
    boolean evict(RegionEntry entry, RemovalReason reason);

    /** The entries as of some moment during the iteration for each of them. */
    Iterable<RegionEntry> entries();

    /** Some of the entries that would have to go next, the next one first. */
    Collection<RegionEntry> evictionCandidates(int count);

    /** How long an entry still lives if nobody uses it; empty if its time is not limited. */
    Optional<Duration> timeLeft(RegionEntry entry);

    /** Does what was put off, if anything; cheap. */
    default void maintain() {}

    /** Does what is due: evictions, expirations. */
    void cleanUp();

    /** Gives no value away any more that is not looked for by {@link #read}. */
    default void close() {}

    /** How many entries there are. */
    long size();
}
