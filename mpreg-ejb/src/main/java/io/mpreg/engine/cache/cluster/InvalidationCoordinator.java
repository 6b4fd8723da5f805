package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.time.VectorClock;
import java.util.HashMap;
import java.util.Map;

/*
 * A lost invalidation could have named any key, so a gap in a peer's sequence drops all entries. Late and duplicate invalidations are applied anyway: dropping too much is safe.
 */
/**
 * Coordinates a region in INVALIDATION mode, where a write drops the key on the other nodes.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class InvalidationCoordinator implements RegionCoordinator {

    private final Region region;
    private final PeerOutbox outbox;
    private final InvalidationCascade cascade;
    private final Object order = new Object();
    private final Map<String, Long> lastReceived = new HashMap<>();
    private final long initial;
    private long sent;

    /** Set when a change happened while no peer was reachable. */
    private volatile boolean unsent;

    InvalidationCoordinator(Region region, PeerOutbox outbox, InvalidationCascade cascade) {
        this.region = region;
        this.initial = outbox.initialSequence();
        this.sent = initial;
        this.outbox = outbox;
        this.cascade = cascade;
    }

    @Override
    public void wrote(RegionEntry entry) {
        broadcast(
                entry.isAtomic() ? PeerMessage.Invalidate.COPY : Invalidation.By.KEY.name(),
                entry.key());
    }

    @Override
    public void invalidated(Invalidation invalidation) {
        broadcast(invalidation.by().name(), invalidation.value());
    }

    private void broadcast(String by, String value) {
        if (outbox.alone()) {
            if (!unsent) {
                unsent = true;
            }
            return;
        }
        synchronized (order) {
            countUnsent();
            long previous = latest();
            sent++;
            outbox.broadcast(new PeerMessage.Invalidate(region.name(), previous, sent, by, value));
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
                dropAll(from);
            }
            arrived(from, invalidate.sequence());
            if (invalidate.by().equals(PeerMessage.Invalidate.COPY)) {
                cascade.dropCopy(region, invalidate.value(), ChangeCause.ofPeer(from));
            } else {
                cascade.invalidate(
                        region.name(), invalidate.invalidation(), ChangeCause.ofPeer(from));
            }
        } else if (message instanceof PeerMessage.Write write) {
            // The peer replicates this region and this node does not. The local entry is stale.
            cascade.invalidate(
                    region.name(),
                    Invalidation.key(write.record().key()),
                    ChangeCause.ofPeer(from));
        }
    }

    @Override
    public void digestReceived(String from, PeerMessage.Digest digest) {
        long sequence = digest.sent().getOrDefault(region.name(), 0L);
        if (missed(from, sequence)) {
            dropAll(from);
            arrived(from, sequence);
        }
    }

    @Override
    public void digest(DigestBuilder parts) {
        synchronized (order) {
            countUnsent();
            parts.invalidating(region.name(), latest());
        }
    }

    @Override
    public void detached() {
        synchronized (order) {
            outbox.retireSequence(sent);
        }
    }

    @Override
    public void tick() {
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

    private void dropAll(String from) {
        region.counters().countGap();
        cascade.invalidate(region.name(), Invalidation.pattern("#"), ChangeCause.ofPeer(from));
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
        RegionEntry entry = region.peek(key);
        return entry == null ? 0 : RegionFingerprints.of(key, entry.value());
    }

    @Override
    public VectorClock held() {
        Map<String, Long> known = new HashMap<>();
        synchronized (order) {
            known.putAll(lastReceived);
            countUnsent();
            known.put(outbox.self(), sent);
        }
        return new VectorClock(known);
    }
}
