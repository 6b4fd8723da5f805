package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionMemory;
import io.mpreg.engine.cache.cluster.protocol.ReplicationProgress;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionWriter;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.VectorClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replicated keys of a region: it stamps and sends this node's writes, and exchanges the writes
 * of single keys with peers.
 *
 * <p><b>Threads.</b> Thread-safe. Lock order: the key lock, then the monitor of {@code progress}.
 */
public final class ReplicatedKeys {
    /**
     * The permission for one atomic change.
     *
     * @param time the time of its write
     * @param hadEntry whether the peers were told that this node has an entry
     * @param rewrites whether an unchanged key is written too, to supersede an unfinished change
     * @param provisional see {@link WriteStamp#provisional}
     */
    public record Ballot(long time, boolean hadEntry, boolean rewrites, long provisional) {}

    private final Region region;
    private final PeerOutbox outbox;
    private final WriteTable records;
    private final Replica replica;
    private final ReplicationProgress progress;
    private final FormerWriters former;

    /** The ballot of each key whose atomic change is running. */
    private final Map<String, Ballot> ballots = new ConcurrentHashMap<>();

    private long sequence;

    ReplicatedKeys(
            Region region,
            PeerOutbox outbox,
            WriteTable records,
            Replica replica,
            ReplicationProgress progress,
            FormerWriters former) {
        this.region = region;
        this.outbox = outbox;
        this.records = records;
        this.replica = replica;
        this.progress = progress;
        this.former = former;
        this.sequence = outbox.initialSequence();
        progress.holds(outbox.self(), sequence);
    }

    /** Returns the fingerprint of a key's entry, or 0 if it has none. */
    public long fingerprint(String key) {
        return records.fingerprint(key, records.of(key));
    }

    /** Returns the concurrent writes of a key. */
    public List<WriteRecord> writes(String key) {
        WriteTable.KeyState held = records.of(key);
        return held == null ? List.of() : held.siblings().records();
    }

    /** Returns the winner among a key's concurrent writes. */
    public Optional<WriteStamp> winner(String key) {
        return Optional.ofNullable(records.of(key)).map(records::winningStamp);
    }

    /** Returns the time of a key's latest write; 0 for none. */
    public long time(String key) {
        WriteTable.KeyState held = records.of(key);
        return held == null ? 0 : held.siblings().time();
    }

    /** Merges a peer's writes, except those that this node has removed and forgotten. */
    public void merge(List<WriteRecord> writes) {
        for (WriteRecord write : writes) {
            if (!had(write.stamp())
                    || records.of(write.key()) != null
                    || records.mayHaveBeenEvicted(write.stamp())) {
                replica.apply(write, VectorClock.ZERO, PeerMessage.Purpose.CHANGE);
            }
        }
    }

    /** Returns the writes that this node has received without a gap. */
    public VectorClock held() {
        synchronized (progress) {
            return progress.held();
        }
    }

    /**
     * Returns this node's memory of the region. It holds for a key that had no record after {@code
     * held} was read.
     */
    public RegionMemory memory(VectorClock held) {
        return new RegionMemory(held, records.forgotten(), records.evictedAndForgotten());
    }

    /** Drops this node's entry of a key if its write is known to have been removed. */
    public void forget(String key, Predicate<WriteStamp> removed) {
        replica.forget(
                writes(key).stream()
                        .filter(write -> write.isLive() && removed.test(write.stamp()))
                        .toList());
    }

    /** Returns whether this node's entry of a key is a replicated one. Needs the key lock. */
    boolean holds(String key) {
        WriteTable.KeyState held = records.of(key);
        return held != null && held.visible() != null;
    }

    /** Returns whether an atomic change of a key is running. Needs the key lock. */
    boolean isChanging(String key) {
        return ballots.containsKey(key);
    }

    /**
     * Returns whether any node may hold a replicated entry of a key, or is about to. Needs the key
     * lock.
     */
    boolean isShared(String key) {
        WriteTable.KeyState held = records.of(key);
        return isChanging(key)
                || (held != null
                        && held.siblings().winner(records.resolver()).state()
                                != WriteRecord.State.GONE);
    }

    /** Returns whether this node has an entry for a key that it has not replicated. */
    public boolean hasCopy(String key) {
        return region.contents().stored(key) != null && fingerprint(key) == 0;
    }

    /**
     * Replicates this node's copy of a key, if it has one. It is still an old value, which every
     * invalidation drops.
     *
     * @param provisional see {@link WriteStamp#provisional}
     */
    public void share(String key, long provisional) {
        ReentrantLock keyLock = region.keyLock(new KeyRef(region.name(), key));
        keyLock.lock();
        try {
            RegionEntry copy = region.contents().stored(key);
            if (copy != null && fingerprint(key) == 0) {
                replicate(key, copy, provisional, PeerMessage.Purpose.REPETITION);
                copy.markShared(1);
            }
        } finally {
            keyLock.unlock();
        }
    }

    boolean had(WriteStamp stamp) {
        synchronized (progress) {
            return progress.had(stamp.owner(), stamp.sequence());
        }
    }

    /**
     * Runs a change under a ballot.
     *
     * @return empty, with nothing changed, if a later ballot has written the key or its entry has
     *     just gone
     */
    public <R> Optional<RegionWriter.Changed<R>> change(
            String key,
            Ballot ballot,
            BiFunction<@Nullable RegionEntry, RegionWriter.NextEntry, R> change) {
        ReentrantLock keyLock = region.keyLock(new KeyRef(region.name(), key));
        keyLock.lock();
        try {
            boolean overtaken =
                    writes(key).stream()
                            .anyMatch(
                                    write ->
                                            write.stamp().agreed()
                                                    && write.stamp().time() >= ballot.time());
            if (overtaken || (ballot.hadEntry() && fingerprint(key) == 0)) {
                return Optional.empty();
            }
            ballots.put(key, ballot);
            RegionWriter.Changed<R> changed = region.writer().change(key, change);
            if (changed.effect() == RegionWriter.Effect.NEW_LIFETIME
                    || (changed.effect() == RegionWriter.Effect.NONE && ballot.rewrites())) {
                RegionEntry present = region.contents().stored(key);
                replicate(
                        key,
                        present,
                        present == null
                                ? PeerMessage.Purpose.CHANGE
                                : PeerMessage.Purpose.REPETITION);
            }
            return Optional.of(changed);
        } finally {
            ballots.remove(key);
            keyLock.unlock();
        }
    }

    /** Stamps and sends a key's new entry, or its removal. The caller holds the key lock. */
    void replicate(String key, @Nullable RegionEntry entry, PeerMessage.Purpose purpose) {
        Ballot ballot = ballots.get(key);
        if (entry != null && (ballot != null || !region.isReplicated())) {
            entry.markShared(outbox.time());
        }
        replicate(
                key, entry, ballot != null ? ballot.provisional() : outbox.provisional(), purpose);
    }

    private void replicate(
            String key,
            @Nullable RegionEntry entry,
            long provisional,
            PeerMessage.Purpose purpose) {
        WriteContent content =
                entry == null ? null : new WriteContent(entry.value(), entry.attributes());
        long now = outbox.clock().nanos();
        synchronized (progress) {
            WriteStamp stamp =
                    nextStamp(
                            key,
                            content == null ? 0 : content.attributes().quality(),
                            provisional,
                            now);
            WriteRecord sent =
                    content == null
                            ? WriteRecord.gone(key, stamp)
                            : WriteRecord.live(key, stamp, content);
            records.put(key, new WriteTable.KeyState(Siblings.of(sent), entry), now);
            progress.holds(outbox.self(), sequence);
            if (!outbox.alone()) {
                outbox.broadcast(
                        new PeerMessage.Write(
                                region.name(),
                                sent,
                                progress.held().retain(outbox::isMember),
                                purpose));
            }
        }
        if (entry != null && !region.contents().holds(entry)) {
            records.evicted(entry, now);
        }
    }

    private WriteStamp nextStamp(String key, double quality, long provisional, long now) {
        VectorClock seen =
                records.clock(records.of(key)).retain(writer -> isNamed(writer, key, now));
        Ballot ballot = ballots.get(key);
        long time = Math.max(ballot == null ? outbox.time() : ballot.time(), time(key) + 1);
        sequence++;
        return new WriteStamp(
                outbox.self(),
                sequence,
                seen.with(outbox.self(), sequence),
                time,
                quality,
                ballot != null,
                provisional);
    }

    /**
     * Returns whether the next write of a key names a writer: a recent one, or one whose write it
     * replaces.
     */
    private boolean isNamed(String writer, String key, long now) {
        return outbox.isMember(writer)
                || (progress.writers().contains(writer) && !former.isLongGone(writer, now))
                || writes(key).stream().anyMatch(write -> write.stamp().owner().equals(writer));
    }

    void detached() {
        synchronized (progress) {
            outbox.retireSequence(sequence);
        }
    }
}
