package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.RegionHeap;
import io.mpreg.engine.cache.spi.ConflictResolver;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.VectorClock;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What a replicated region knows of each key: the writes of which none knew of another, and the
 * entry that shows the one that counts. Also of keys that have no entry (tombstones), within a
 * number and for a time.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; a key is changed under its stripe, but
 * for {@link #evicted}.
 */
final class WriteTable {

    /**
     * What is known of a key.
     *
     * @param visible the entry of the write that counts, while it is kept here
     */
    record KeyState(Siblings siblings, @Nullable RegionEntry visible) {}

    /** About how many bytes of heap a key takes that has no entry. */
    private static final int TOMBSTONE_BYTES = 500;

    private record Tombstone(String key, long nanos) {}

    private final ConcurrentHashMap<String, KeyState> table = new ConcurrentHashMap<>();
    private final Queue<Tombstone> tombstones = new ConcurrentLinkedQueue<>();
    private final AtomicInteger tombstoneCount = new AtomicInteger();
    private final RegionHeap heap;
    private final int maxTombstones;
    private final long tombstoneNanos;
    private final Object forgetting = new Object();
    private volatile VectorClock floor = VectorClock.ZERO;
    private volatile VectorClock forgotten = VectorClock.ZERO;
    private volatile VectorClock evictedAndForgotten = VectorClock.ZERO;
    private final FingerprintSums fingerprints = new FingerprintSums();
    private final ConflictResolver resolver;

    /**
     * @param heap what it keeps of keys without an entry is booked there
     */
    WriteTable(ConflictResolver resolver, int maxTombstones, long tombstoneNanos, RegionHeap heap) {
        this.heap = heap;
        this.resolver = resolver;
        this.maxTombstones = maxTombstones;
        this.tombstoneNanos = tombstoneNanos;
    }

    @Nullable KeyState of(String key) {
        return table.get(key);
    }

    /** What somebody knows who writes a key now. */
    VectorClock clock(@Nullable KeyState held) {
        return held == null ? floor : held.siblings().clock();
    }

    void put(String key, KeyState held, long now) {
        fingerprints.replace(key, fingerprint(key, table.put(key, held)), fingerprint(key, held));
        if (held.visible() == null) {
            addTombstone(key, now);
        }
    }

    /** Learns that an entry is not kept here any more. */
    void evicted(RegionEntry entry, long now) {
        boolean[] changed = new boolean[1];
        table.computeIfPresent(
                entry.key(),
                (key, held) -> {
                    if (held.visible() != entry) {
                        return held;
                    }
                    changed[0] = true;
                    fingerprints.replace(key, fingerprint(key, held), 0);
                    return new KeyState(
                            held.siblings()
                                    .map(record -> record.isLive() ? record.evicted() : record),
                            null);
                });
        if (changed[0]) {
            addTombstone(entry.key(), now);
        }
    }

    void forEach(BiConsumer<String, KeyState> action) {
        table.forEach(action);
    }

    /** The last write of each node that is not known any more. */
    VectorClock forgotten() {
        return forgotten;
    }

    /** The last write of each node that left by itself and is not known any more. */
    VectorClock evictedAndForgotten() {
        return evictedAndForgotten;
    }

    /** Which of several writes counts. */
    ConflictResolver resolver() {
        return resolver;
    }

    /** Whether a write that is not known any more can have left by itself. */
    boolean mayHaveBeenEvicted(WriteStamp stamp) {
        return evictedAndForgotten.of(stamp.owner()) >= stamp.sequence();
    }

    /** The write that counts of what is known of a key. */
    WriteStamp winningStamp(KeyState held) {
        return held.siblings().winner(resolver).stamp();
    }

    /** The fingerprints of the entries that are kept. */
    RegionFingerprints fingerprints() {
        return fingerprints.now();
    }

    /** The print of the entry of a key; 0 if there is none. */
    long fingerprint(String key, @Nullable KeyState held) {
        return held == null || held.visible() == null
                ? 0
                : RegionFingerprints.of(key, winningStamp(held));
    }

    /** Forgets keys that have had no entry for a long time. */
    void purge(long now) {
        Tombstone oldest;
        while ((oldest = tombstones.peek()) != null
                && (tombstoneCount.get() > maxTombstones
                        || now - oldest.nanos() >= tombstoneNanos)) {
            Tombstone tombstone = tombstones.poll();
            if (tombstone == null) {
                return;
            }
            tombstoneCount.decrementAndGet();
            heap.add(-TOMBSTONE_BYTES - tombstone.key().length());
            table.computeIfPresent(
                    tombstone.key(), (key, held) -> held.visible() != null ? held : forget(held));
        }
    }

    private @Nullable KeyState forget(KeyState held) {
        synchronized (forgetting) {
            floor = floor.merge(held.siblings().clock());
            for (WriteRecord record : held.siblings().records()) {
                WriteStamp stamp = record.stamp();
                forgotten = upTo(forgotten, stamp);
                if (record.state() == WriteRecord.State.EVICTED) {
                    evictedAndForgotten = upTo(evictedAndForgotten, stamp);
                }
            }
        }
        return null;
    }

    private static VectorClock upTo(VectorClock clock, WriteStamp stamp) {
        return clock.of(stamp.owner()) < stamp.sequence()
                ? clock.with(stamp.owner(), stamp.sequence())
                : clock;
    }

    private void addTombstone(String key, long now) {
        tombstones.add(new Tombstone(key, now));
        heap.add(TOMBSTONE_BYTES + key.length());
        if (tombstoneCount.incrementAndGet() > maxTombstones) {
            purge(now);
        }
    }
}
