package io.mpreg.engine.cache.region;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cache.store.EntryStore;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a region that never evicts. Only the node on which a write begins applies them,
 * because the other nodes must keep what it has confirmed. Concurrent writes may therefore pass a
 * limit together. A write that adds nothing is always admitted.
 *
 * <p><b>Threads.</b> Thread-safe. The caller holds the key lock.
 */
record WriteAdmission(
        long maxEntries,
        RegionCapacity capacity,
        EntryStore store,
        RetainedMemory memory,
        RegionCounters counters) {

    /** A limit that stands in the way of a write. */
    private record Obstacle(String cause, String setting, long limit) {}

    /** Returns whether there is room for an entry, and counts a refusal otherwise. */
    boolean admits(RegionEntry next) {
        return refuse(next) == null;
    }

    /**
     * Checks that there is room for an entry.
     *
     * @throws io.mpreg.api.MpregLimitException {@link ErrorCode#REGION_FULL} otherwise
     */
    void admit(RegionEntry next) {
        Obstacle obstacle = refuse(next);
        if (obstacle != null) {
            String region = next.owner().name();
            throw MpregException.of(
                    ErrorCode.REGION_FULL,
                    "region '"
                            + region
                            + "' never evicts and has no room for the write: "
                            + obstacle.cause()
                            + "; remove entries, or raise "
                            + obstacle.setting(),
                    Map.of("region", region, "limit", obstacle.limit()));
        }
    }

    private @Nullable Obstacle refuse(RegionEntry next) {
        if (obstacle(next) == null) {
            return null;
        }
        // Expired entries hold their room until they are noticed.
        store.cleanUp();
        Obstacle obstacle = obstacle(next);
        if (obstacle != null) {
            counters.countRefusal();
        }
        return obstacle;
    }

    private @Nullable Obstacle obstacle(RegionEntry next) {
        RegionEntry former = store.peek(next.key());
        if (former != null && next.structure() != null && former.structure() == next.structure()) {
            // Changed in place, which cannot be undone; RegionCapacity.fits has found the room.
            return null;
        }
        if (former == null && store.size() >= maxEntries) {
            return new Obstacle(
                    "it has " + store.size() + " entries", "its max-entries", maxEntries);
        }
        long bytes = (long) next.bytes() - (former == null ? 0 : former.bytes());
        if (bytes > 0 && capacity.bytes() + bytes > capacity.maxBytes()) {
            return new Obstacle(
                    "its values have "
                            + capacity.bytes()
                            + " of "
                            + capacity.maxBytes()
                            + " bytes, and the write adds "
                            + bytes,
                    "its max-bytes",
                    capacity.maxBytes());
        }
        long heap = (long) next.heap() - (former == null ? 0 : former.heap());
        return heap > 0 && !memory.hasRoom(heap)
                ? new Obstacle(memory.describe(), "mpreg.node.memory", memory.limit())
                : null;
    }
}
