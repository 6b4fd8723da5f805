package io.mpreg.engine.cache.cluster;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregProtocolException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.PeerMessageCodec;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.RegionTopics;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.time.VectorClock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches the messages of peers and sends the periodic digest.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PeerInbox {

    /** The number of broadcasts of an unchanged digest. After that it goes to one peer per tick. */
    private static final int REPEATS = 2;

    private final Regions regions;
    private final InvalidationCascade cascade;
    private final PeerOutbox outbox;
    private final ConsistencyChecker consistency;
    private PeerMessage.@Nullable Digest last;
    private int repeated;
    private int turn;

    PeerInbox(
            Regions regions,
            InvalidationCascade cascade,
            PeerOutbox outbox,
            ConsistencyChecker consistency) {
        this.regions = regions;
        this.cascade = cascade;
        this.outbox = outbox;
        this.consistency = consistency;
    }

    /** Handles a peer's message under that message's correlation id. */
    void receive(String from, UnifiedMessage message) {
        Object before = Correlation.enter(message.headers().values().get(Headers.CORRELATION_ID));
        try {
            received(from, PeerMessageCodec.read(message.payload(), outbox.clock().nanos()));
        } catch (MpregProtocolException | MpregRequestException | IllegalArgumentException e) {
            // The message is damaged or of another version. The next digest reveals the gap.
        } finally {
            Correlation.leave(before);
        }
    }

    private void received(String from, PeerMessage sent) {
        if (sent instanceof PeerMessage.Digest digest) {
            compared(from, digest);
        } else if (sent instanceof PeerMessage.Check check) {
            answer(from, check);
        } else if (sent instanceof PeerMessage.Checked checked) {
            consistency.received(from, checked);
        } else if (sent instanceof PeerMessage.Remove remove) {
            cascade.removeRegion(remove.region(), ChangeCause.ofPeer());
        } else if (regions.find(sent.region()) != null || !regions.wasRemoved(sent.region())) {
            regional(from, sent);
        }
    }

    private void regional(String from, PeerMessage sent) {
        Region region = regions.find(sent.region());
        if (region == null && sent instanceof PeerMessage.State state) {
            region = make(state);
        }
        if (region != null) {
            RegionCoordinator.of(region).receive(from, sent);
        } else if (sent instanceof PeerMessage.Invalidate invalidate) {
            cascade.invalidate(
                    invalidate.region(),
                    new Invalidation(Invalidation.By.valueOf(invalidate.by()), invalidate.value()),
                    ChangeCause.ofPeer());
        } else if (sent instanceof PeerMessage.Write) {
            outbox.send(
                    from,
                    RegionTopics.coordination("repair", sent.region()),
                    new PeerMessage.Ask(
                            sent.region(), 0, VectorClock.ZERO, RegionFingerprints.UNKNOWN));
        }
    }

    private @Nullable Region make(PeerMessage.State state) {
        try {
            regions.create(state.region(), state.spec());
        } catch (MpregLimitException full) {
            // No room for another region. The next digest that names it causes another attempt.
        }
        return regions.find(state.region());
    }

    private void compared(String from, PeerMessage.Digest digest) {
        for (Region region : regions.all()) {
            RegionCoordinator.of(region).digestReceived(from, digest);
        }
        for (String name : digest.held().keySet()) {
            if (regions.find(name) == null && !regions.wasRemoved(name)) {
                outbox.send(
                        from,
                        RegionTopics.coordination("repair", name),
                        new PeerMessage.Ask(name, 0, VectorClock.ZERO, RegionFingerprints.UNKNOWN));
            }
        }
    }

    private void answer(String from, PeerMessage.Check check) {
        Region region = regions.find(check.region());
        outbox.send(
                from,
                RegionTopics.coordination("consistency", check.region()),
                region == null
                        ? PeerMessage.Checked.nothing(check.region(), check.round())
                        : CheckReplies.answer(region, check));
        if (region != null
                && check.repair()
                && RegionCoordinator.of(region).fingerprints().differing(check.fingerprints())
                        != 0) {
            RegionCoordinator.of(region).repair(from);
        }
    }

    /** Runs the coordinators' periodic work and sends the digest. */
    synchronized void tick() {
        DigestBuilder parts = new DigestBuilder();
        for (Region region : regions.all()) {
            RegionCoordinator.of(region).tick();
            RegionCoordinator.of(region).digest(parts);
        }
        List<String> others = outbox.others();
        if (others.isEmpty() || parts.isEmpty()) {
            return;
        }
        PeerMessage.Digest digest = parts.digest();
        repeated = digest.equals(last) ? repeated + 1 : 0;
        last = digest;
        if (repeated < REPEATS) {
            outbox.broadcast(outbox.gossip(), digest);
        } else {
            outbox.send(others.get(Math.floorMod(turn++, others.size())), outbox.gossip(), digest);
        }
        outbox.publishLocally(outbox.gossip(), digest);
    }
}
