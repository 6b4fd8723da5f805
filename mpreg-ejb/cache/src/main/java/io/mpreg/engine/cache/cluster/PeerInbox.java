package io.mpreg.engine.cache.cluster;

import io.mpreg.api.MpregProtocolException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.PeerMessageCodec;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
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
    private final RegionDirectory directory;
    private final InvalidationCascade cascade;
    private final PeerOutbox outbox;
    private final ConsistencyChecker consistency;
    private PeerMessage.@Nullable Digest last;
    private int repeated;
    private int turn;

    PeerInbox(
            Regions regions,
            RegionDirectory directory,
            InvalidationCascade cascade,
            PeerOutbox outbox,
            ConsistencyChecker consistency) {
        this.regions = regions;
        this.directory = directory;
        this.cascade = cascade;
        this.outbox = outbox;
        this.consistency = consistency;
    }

    void receive(String from, Payload message) {
        try {
            received(from, PeerMessageCodec.read(message, outbox.clock().nanos()));
        } catch (MpregProtocolException | MpregRequestException | IllegalArgumentException e) {
            // The message is damaged or of another version. The next digest reveals the gap.
        }
    }

    private void received(String from, PeerMessage sent) {
        switch (sent) {
            case PeerMessage.Digest digest -> compared(from, digest);
            case PeerMessage.Check check -> answer(from, check);
            case PeerMessage.Checked checked -> consistency.received(from, checked);
            case PeerMessage.Definitions definitions -> directory.receive(from, definitions);
            default -> regional(from, sent);
        }
    }

    private void regional(String from, PeerMessage sent) {
        Region region = regions.find(sent.region());
        if (region != null) {
            RegionCoordinator.of(region).receive(from, sent);
        } else if (sent instanceof PeerMessage.Invalidate invalidate) {
            cascade.invalidate(
                    invalidate.region(),
                    invalidate.invalidation(),
                    ChangeCause.ofPeer(from),
                    invalidate.issued());
        }
    }

    private void compared(String from, PeerMessage.Digest digest) {
        for (Region region : regions.all()) {
            RegionCoordinator.of(region).digestReceived(from, digest);
        }
        if (digest.definitions() != directory.fingerprint()) {
            directory.sendAll(from, true);
        }
    }

    private void answer(String from, PeerMessage.Check check) {
        Region region = regions.find(check.region());
        outbox.send(from, CheckReplies.answer(region, check));
        if (region != null
                && check.repair()
                && RegionCoordinator.of(region).fingerprints().differing(check.fingerprints())
                        != 0) {
            RegionCoordinator.of(region).repair(from);
        }
    }

    /** Runs the coordinators' periodic work and sends the digest. */
    synchronized void tick() {
        regions.all().forEach(region -> RegionCoordinator.of(region).tick());
        List<String> others = outbox.others();
        if (others.isEmpty() || regions.all().isEmpty()) {
            return;
        }
        PeerMessage.Digest digest = digest();
        repeated = digest.equals(last) ? repeated + 1 : 0;
        last = digest;
        if (repeated < REPEATS) {
            outbox.broadcast(digest);
        } else {
            outbox.send(others.get(Math.floorMod(turn++, others.size())), digest);
        }
        outbox.publishLocally(outbox.gossip(), digest);
    }

    PeerMessage.Digest digest() {
        DigestBuilder parts = new DigestBuilder();
        regions.all().forEach(region -> RegionCoordinator.of(region).digest(parts));
        return parts.digest(directory.fingerprint());
    }
}
