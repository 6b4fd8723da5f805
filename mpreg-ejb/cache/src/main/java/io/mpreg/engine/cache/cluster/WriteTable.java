package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.Touch;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionHeap;
import io.mpreg.engine.cache.spi.ConflictResolver;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.VectorClock;
import java.util.HashSet;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The replication state of each key: its concurrent writes and the entry of the winner. Keys
 * without an entry stay as tombstones, limited in number and age.
 *
 * <p><b>Threads.</b> Thread-safe. A key changes under its lock, except in {@link #evicted}.
 */
final class WriteTable {

    /**
     * The state of one key.
     *
     * @param visible the entry of the winning write, while this node stores it
     * @param touch the latest new lifetime of the winning write, if it has got one
     */
    record KeyState(Siblings siblings, @Nullable RegionEntry visible, @Nullable Touch touch) {
        KeyState(Siblings siblings, @Nullable RegionEntry visible) {
            this(siblings, visible, null);
        }
    }

    /** The estimated heap size of a tombstone. */
    private static final int TOMBSTONE_BYTES = 500;

    /** The estimated heap size of a key's state, where its entry does not account for it. */
    private static final int STATE_BYTES = 300;

    /** The age of one write without an entry. It says nothing of the key's later writes. */
    private record Tombstone(String key, WriteStamp stamp, long nanos) {}

    private final ConcurrentHashMap<String, KeyState> table = new ConcurrentHashMap<>();
    private final Queue<Tombstone> tombstones = new ConcurrentLinkedQueue<>();
    private final AtomicInteger tombstoneCount = new AtomicInteger();
    private final RegionHeap heap;
    private final int stateBytes;
    private final int maxTombstones;
    private final long tombstoneNanos;
    private final Object forgetting = new Object();
    private volatile VectorClock floor = VectorClock.ZERO;
    private volatile VectorClock forgotten = VectorClock.ZERO;
    private volatile VectorClock evictedAndForgotten = VectorClock.ZERO;
    private final FingerprintSums fingerprints = new FingerprintSums();
    private final ConflictResolver resolver;

    /** Creates a table that charges its heap to a region. */
    WriteTable(ConflictResolver resolver, int maxTombstones, long tombstoneNanos, Region region) {
        this.heap = region.heap();
        this.stateBytes = region.spec().mode() == RegionSpec.Mode.REPLICATED ? 0 : STATE_BYTES;
        this.resolver = resolver;
        this.maxTombstones = maxTombstones;
        this.tombstoneNanos = tombstoneNanos;
    }

    @Nullable KeyState of(String key) {
        return table.get(key);
    }

    /** Returns the vector clock on which a new write of the key builds. */
    VectorClock clock(@Nullable KeyState held) {
        return held == null ? floor : held.siblings().clock();
    }

    void put(String key, KeyState held, long now) {
        KeyState before = table.put(key, held);
        fingerprints.replace(key, fingerprint(key, before), fingerprint(key, held));
        if (stateBytes != 0) {
            heap.add(bytes(held) - bytes(before));
        }
        if (held.visible() == null) {
            addTombstone(key, held, now);
        }
    }

    private long bytes(@Nullable KeyState held) {
        return held == null || held.visible() == null ? 0 : stateBytes;
    }

    /** Records that this node no longer stores an entry. */
    void evicted(RegionEntry entry, long now) {
        boolean[] changed = new boolean[1];
        KeyState after =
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
                                            .map(
                                                    record ->
                                                            record.isLive()
                                                                    ? record.evicted()
                                                                    : record),
                                    null,
                                    held.touch());
                        });
        if (changed[0]) {
            heap.add(-stateBytes);
            addTombstone(entry.key(), Objects.requireNonNull(after), now);
        }
    }

    void forEach(BiConsumer<String, KeyState> action) {
        table.forEach(action);
    }

    /** Returns the latest forgotten write of each node. */
    VectorClock forgotten() {
        return forgotten;
    }

    /** Returns each node's latest write that was evicted or expired and then forgotten. */
    VectorClock evictedAndForgotten() {
        return evictedAndForgotten;
    }

    ConflictResolver resolver() {
        return resolver;
    }

    /** Returns whether a forgotten write may have been evicted or expired. */
    boolean mayHaveBeenEvicted(WriteStamp stamp) {
        return evictedAndForgotten.of(stamp.owner()) >= stamp.sequence();
    }

    WriteStamp winningStamp(KeyState held) {
        return held.siblings().winner(resolver).stamp();
    }

    /** Returns the fingerprints of the stored entries. */
    RegionFingerprints fingerprints() {
        return fingerprints.now();
    }

    /** Returns the fingerprint of a key's entry, or 0 if it has none. */
    long fingerprint(String key, @Nullable KeyState held) {
        return held == null || held.visible() == null
                ? 0
                : RegionFingerprints.of(key, winningStamp(held));
    }

    /** Forgets the tombstones beyond the limits of age and number. */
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
                    tombstone.key(),
                    (key, held) ->
                            held.visible() == null && winningStamp(held).same(tombstone.stamp())
                                    ? forget(held)
                                    : held);
        }
    }

    /** Returns the nodes that have a write in the table. */
    Set<String> writers() {
        Set<String> writers = new HashSet<>();
        for (KeyState held : table.values()) {
            held.siblings().records().forEach(record -> writers.add(record.stamp().owner()));
        }
        return writers;
    }

    /** Removes all other nodes from the clocks of forgotten writes. */
    void retainWriters(Set<String> writers) {
        synchronized (forgetting) {
            floor = floor.retain(writers::contains);
            forgotten = forgotten.retain(writers::contains);
            evictedAndForgotten = evictedAndForgotten.retain(writers::contains);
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

    private void addTombstone(String key, KeyState state, long now) {
        tombstones.add(new Tombstone(key, winningStamp(state), now));
        heap.add(TOMBSTONE_BYTES + key.length());
        if (tombstoneCount.incrementAndGet() > maxTombstones) {
            purge(now);
        }
    }
}
