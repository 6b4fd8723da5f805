package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.EntryEvent;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/*
 * A lost invalidation could have named any key, so a gap in a peer's sequence drops all copies. Late and duplicate invalidations are applied anyway: dropping too much is safe.
 */
/**
 * Coordinates a region in INVALIDATION mode, where a write drops the key on the other nodes. An
 * entry that an atomic operation touches is <em>shared</em> instead: it is replicated until it is
 * removed, or until its eviction is forgotten.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class InvalidationCoordinator implements RegionCoordinator {

    private final Region region;
    private final PeerOutbox outbox;
    private final InvalidationCascade cascade;
    private final Supplier<ReplicationCoordinator> replication;
    private final Object order = new Object();
    private final Map<String, Long> lastReceived = new HashMap<>();
    private final long initial;
    private long sent;

    /** Set when a change happened while no peer was reachable. */
    private volatile boolean unsent;

    /** The replication of the shared entries; null until the first. */
    private volatile @Nullable ReplicationCoordinator shared;

    InvalidationCoordinator(
            Region region,
            PeerOutbox outbox,
            InvalidationCascade cascade,
            Supplier<ReplicationCoordinator> replication) {
        this.replication = replication;
        this.region = region;
        this.initial = outbox.initialSequence();
        this.sent = initial;
        this.outbox = outbox;
        this.cascade = cascade;
    }

    private synchronized ReplicationCoordinator shared() {
        ReplicationCoordinator present = shared;
        if (present == null) {
            present = replication.get();
            shared = present;
        }
        return present;
    }

    @Override
    public ReplicatedKeys keys() {
        return shared().keys();
    }

    @Override
    public void wrote(RegionEntry entry) {
        ReplicationCoordinator present = shared;
        boolean replicates = present != null && present.keys().isShared(entry.key());
        if (present != null && replicates) {
            present.wrote(entry);
        }
        // A shared write is numbered too, so that a peer that misses it drops its copy.
        broadcast(Invalidation.By.KEY.name(), entry.key(), replicates);
    }

    @Override
    public void loaded(RegionEntry entry) {
        ReplicationCoordinator present = shared;
        if (present != null && present.keys().holds(entry.key())) {
            present.loaded(entry);
        }
    }

    @Override
    public void dropped(String key, EntryEvent.Kind kind) {
        ReplicationCoordinator present = shared;
        if (present != null && (present.keys().holds(key) || present.keys().isChanging(key))) {
            present.dropped(key, kind);
        }
    }

    @Override
    public void touched(RegionEntry before, RegionEntry after) {
        withShared(part -> part.touched(before, after));
    }

    @Override
    public void repeatLifetimes(String peer) {
        withShared(part -> part.repeatLifetimes(peer));
    }

    @Override
    public void evicted(RegionEntry entry) {
        ReplicationCoordinator present = shared;
        if (present != null) {
            present.evicted(entry);
        }
    }

    @Override
    public void invalidated(Invalidation invalidation) {
        broadcast(invalidation.by().name(), invalidation.value(), false);
    }

    private void broadcast(String by, String value, boolean copiesOnly) {
        if (outbox.alone()) {
            if (!unsent) {
                unsent = true;
            }
            return;
        }
        long issued = copiesOnly ? 0 : outbox.time();
        synchronized (order) {
            countUnsent();
            long previous = latest();
            sent++;
            outbox.broadcast(
                    new PeerMessage.Invalidate(region.name(), previous, sent, by, value, issued));
        }
    }

    /*
     * All unsent changes count as one lost message, so that a returning peer detects a gap. A change made after the flag is cleared counts in the next call.
     */
    private void countUnsent() {
        if (unsent) {
            unsent = false;
            sent++;
        }
    }

    @Override
    public void receive(String from, PeerMessage message) {
        if (message instanceof PeerMessage.Invalidate invalidate) {
            if (missed(from, invalidate.previous())) {
                dropCopies(from);
            }
            arrived(from, invalidate.sequence());
            cascade.invalidate(
                    region.name(),
                    invalidate.invalidation(),
                    ChangeCause.ofPeer(from),
                    invalidate.issued());
        } else {
            shared().receive(from, message);
        }
    }

    @Override
    public void digestReceived(String from, PeerMessage.Digest digest) {
        long sequence = digest.sent().getOrDefault(region.name(), 0L);
        if (missed(from, sequence)) {
            dropCopies(from);
            arrived(from, sequence);
        }
        if (digest.held().containsKey(region.name())) {
            shared().digestReceived(from, digest);
        }
    }

    @Override
    public void digest(DigestBuilder parts) {
        withShared(part -> part.digest(parts));
        synchronized (order) {
            countUnsent();
            parts.invalidating(region.name(), latest());
        }
    }

    private void withShared(Consumer<ReplicationCoordinator> action) {
        Optional.ofNullable(shared).ifPresent(action);
    }

    @Override
    public boolean isBehind() {
        return Optional.ofNullable(shared).filter(ReplicationCoordinator::isBehind).isPresent();
    }

    @Override
    public boolean catchUp(String peer) {
        return Optional.ofNullable(shared).map(part -> part.catchUp(peer)).orElse(true);
    }

    @Override
    public void repair(String peer) {
        withShared(part -> part.repair(peer));
    }

    @Override
    public void detached() {
        withShared(ReplicationCoordinator::detached);
        synchronized (order) {
            outbox.retireSequence(sent);
        }
    }

    @Override
    public void tick() {
        withShared(ReplicationCoordinator::tick);
        synchronized (order) {
            // A forgotten peer counts as sequence 0, so its return is detected as a gap.
            lastReceived.keySet().retainAll(outbox.others());
        }
    }

    /** Returns the number of the latest message; 0 for none. */
    private long latest() {
        return sent == initial ? 0 : sent;
    }

    private boolean missed(String from, long sequence) {
        synchronized (order) {
            return sequence > lastReceived.getOrDefault(from, 0L);
        }
    }

    private void arrived(String from, long sequence) {
        synchronized (order) {
            lastReceived.merge(from, sequence, Math::max);
        }
    }

    @Override
    public void dropCopies(String from) {
        region.counters().countGap();
        cascade.invalidate(region.name(), Invalidation.pattern("#"), ChangeCause.ofPeer(from), 0);
    }

    @Override
    public RegionFingerprints fingerprints() {
        FingerprintSums sums = new FingerprintSums();
        for (RegionEntry entry : region.entries()) {
            sums.replace(entry.key(), 0, RegionFingerprints.of(entry.key(), entry.value()));
        }
        return sums.now();
    }

    @Override
    public long fingerprint(String key) {
        RegionEntry entry = region.contents().stored(key);
        return entry == null ? 0 : RegionFingerprints.of(key, entry.value());
    }
}
