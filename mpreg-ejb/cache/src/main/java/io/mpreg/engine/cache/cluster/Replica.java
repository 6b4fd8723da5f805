package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.EntryEvent;
import io.mpreg.engine.cache.cluster.WriteTable.KeyState;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.operation.CacheEventPublisher;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.HybridClock;
import io.mpreg.engine.time.VectorClock;
import io.mpreg.wire.Payloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The local copy of a replicated region. It turns the writes of peers into entries and removes
 * superseded entries.
 *
 * <p><b>Threads.</b> Thread-safe; holds one key lock at a time.
 */
final class Replica {

    private final Region region;
    private final WriteTable records;
    private final PeerOutbox outbox;
    private final Lifetimes lifetimes;
    private final InvalidationCascade cascade;
    private final CacheEventPublisher events;

    Replica(
            Region region,
            WriteTable records,
            Lifetimes lifetimes,
            PeerOutbox outbox,
            InvalidationCascade cascade,
            CacheEventPublisher events) {
        this.region = region;
        this.records = records;
        this.lifetimes = lifetimes;
        this.outbox = outbox;
        this.cascade = cascade;
        this.events = events;
    }

    /**
     * Merges a write and makes it visible if it wins.
     *
     * @param known the sender's progress
     * @return whether the write was new to this node
     */
    @SuppressWarnings("ReferenceEquality") // merge keeps the instances that did not change
    boolean apply(WriteRecord record, VectorClock known, PeerMessage.Purpose purpose) {
        KeyRef id = new KeyRef(region.name(), record.key());
        KeyState after;
        RegionEntry gone = null;
        RegionEntry visible = null;
        ReentrantLock keyLock = region.keyLock(id);
        keyLock.lock();
        try {
            KeyState before = records.of(record.key());
            Siblings merged =
                    before == null
                            ? Siblings.of(record)
                            : before.siblings().merge(keepingDeadline(record, before.visible()));
            if (before != null && merged == before.siblings()) {
                return false;
            }
            WriteRecord winner = merged.winner(records.resolver());
            RegionEntry present = before == null ? null : before.visible();
            if (before != null
                    && present != null
                    && before.siblings().winner(records.resolver()) == winner) {
                after = new KeyState(merged, present, before.touch());
            } else {
                WriteContent content = winner.content();
                if (content != null && content.attributes().lifeAt(outbox.clock().nanos()) > 0) {
                    visible =
                            region.writer()
                                    .accept(
                                            id,
                                            content.value(),
                                            content.attributes(),
                                            purpose == PeerMessage.Purpose.REPETITION);
                }
                if (visible == null) {
                    gone = region.contents().takeOut(id, any -> true, end(winner, purpose));
                } else if (winner.stamp().agreed() || !region.isReplicated()) {
                    visible.markShared(outbox.time());
                }
                after = new KeyState(merged, visible);
            }
            records.put(record.key(), after, outbox.clock().nanos());
            if (visible != null && !region.contents().holds(visible)) {
                records.evicted(visible, outbox.clock().nanos());
            }
            lifetimes.arrived(record.key());
        } finally {
            keyLock.unlock();
        }
        announce(record, after.siblings(), visible, gone, known);
        return true;
    }

    /** Returns the end of an entry whose successor is not stored. */
    private EntryEvent.Kind end(WriteRecord successor, PeerMessage.Purpose purpose) {
        WriteContent content = successor.content();
        if (successor.state() == WriteRecord.State.GONE) {
            return purpose == PeerMessage.Purpose.CHANGE
                    ? EntryEvent.Kind.REMOVED
                    : EntryEvent.Kind.INVALIDATED;
        }
        return content != null && content.attributes().lifeAt(outbox.clock().nanos()) == 0
                ? EntryEvent.Kind.EXPIRED
                : EntryEvent.Kind.EVICTED;
    }

    /*
     * A deadline travels as remaining time, so each trip adds its duration. An entry that the nodes change in turn would outlive its lifetime by all of them.
     */
    private static WriteRecord keepingDeadline(WriteRecord record, @Nullable RegionEntry present) {
        WriteContent content = record.content();
        if (content == null
                || present == null
                || !present.attributes().endBefore(content.attributes())) {
            return record;
        }
        return WriteRecord.live(
                record.key(),
                record.stamp(),
                new WriteContent(
                        content.value(), content.attributes().endingWith(present.attributes())));
    }

    private void announce(
            WriteRecord record,
            Siblings siblings,
            @Nullable RegionEntry visible,
            @Nullable RegionEntry gone,
            VectorClock known) {
        ChangeCause cause = ChangeCause.ofPeer(record.stamp().owner());
        if (visible != null) {
            events.replicated(visible, cause);
        }
        if (gone != null) {
            region.counters().countInvalidation();
            events.replicatedRemoval(gone.id(), cause);
        }
        if (record.state() == WriteRecord.State.GONE) {
            cascade.dropDependentsOfPeerKey(
                    new KeyRef(region.name(), record.key()), entry -> knew(entry, known), cause);
        }
        if (siblings.conflict()) {
            region.counters().countConflict();
            events.conflict(
                    region,
                    record.key(),
                    siblings.records().stream().map(Replica::describe).toList());
        }
    }

    /** Returns whether a node with the given progress had seen an entry of this region. */
    private boolean knew(RegionEntry entry, VectorClock known) {
        if (Region.of(entry) != region) {
            return false;
        }
        KeyState held = records.of(entry.key());
        if (held == null || held.visible() != entry) {
            return false;
        }
        WriteStamp stamp = records.winningStamp(held);
        return known.of(stamp.owner()) >= stamp.sequence();
    }

    /**
     * Drops the writes of the nodes whose sequences have a gap. Agreed writes stay: a majority
     * relies on this copy. So do all writes in a region that never evicts, until the repair
     * replaces them.
     */
    void lost(List<String> owners) {
        List<KeyRef> dropped = new ArrayList<>();
        region.counters().countGap();
        if (!region.evicts()) {
            return;
        }
        records.forEach(
                (key, held) -> {
                    for (WriteRecord record : held.siblings().records()) {
                        if (record.isLive()
                                && !record.stamp().agreed()
                                && owners.contains(record.stamp().owner())) {
                            forget(record, EntryEvent.Kind.EVICTED, dropped);
                        }
                    }
                });
        cascade.dropDependentsLocally(dropped);
    }

    /** Discards the content of writes and keeps their stamps. */
    void forget(List<WriteRecord> dead) {
        List<KeyRef> dropped = new ArrayList<>();
        dead.forEach(record -> forget(record, EntryEvent.Kind.REMOVED, dropped));
        cascade.dropDependentsLocally(dropped);
    }

    private void forget(WriteRecord record, EntryEvent.Kind kind, List<KeyRef> dropped) {
        String key = record.key();
        KeyRef id = new KeyRef(region.name(), key);
        ReentrantLock keyLock = region.keyLock(id);
        keyLock.lock();
        try {
            KeyState held = records.of(key);
            if (held == null) {
                return;
            }
            Siblings rest =
                    held.siblings()
                            .map(each -> each.stamp().same(record.stamp()) ? each.evicted() : each);
            boolean shows = held.visible() != null && rest.winner(records.resolver()).isLive();
            if (held.visible() != null && !shows) {
                region.contents().discard(held.visible(), kind);
                dropped.add(id);
            }
            records.put(
                    key,
                    shows
                            ? new KeyState(rest, held.visible(), held.touch())
                            : new KeyState(rest, null),
                    outbox.clock().nanos());
        } finally {
            keyLock.unlock();
        }
    }

    private static Map<String, @Nullable Object> describe(WriteRecord record) {
        Map<String, @Nullable Object> value = new LinkedHashMap<>();
        value.put("node", CachePeers.node(record.stamp().owner()));
        value.put("writtenAt", HybridClock.millis(record.stamp().time()));
        value.put("quality", record.stamp().quality());
        value.put("present", record.isLive());
        WriteContent content = record.content();
        value.put("value", content == null ? null : Payloads.toFrame(content.value()));
        return value;
    }
}
