package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a node's reply to a consistency check. */
final class CheckReplies {

    private static final int MAX_LINES = 4096;
    private static final int MAX_CHARACTERS = 256 << 10;

    private CheckReplies() {}

    /**
     * Lists the entries of the parts whose fingerprints differ from the requester's.
     *
     * @param region the region, if this node has it
     */
    static PeerMessage.Checked answer(@Nullable Region region, PeerMessage.Check check) {
        if (region == null) {
            return new PeerMessage.Checked(
                    check.region(), check.round(), 0, RegionFingerprints.NOTHING, List.of(), false);
        }
        RegionCoordinator coordinator = RegionCoordinator.of(region);
        RegionFingerprints fingerprints = coordinator.fingerprints();
        long mask = fingerprints.differing(check.fingerprints());
        List<PeerMessage.Line> lines = new ArrayList<>();
        int room = MAX_CHARACTERS;
        boolean cut = false;
        for (RegionEntry entry : region.entries()) {
            if (mask == 0 || cut) {
                break;
            }
            String key = entry.key();
            long fingerprint =
                    RegionFingerprints.within(mask, key) ? coordinator.fingerprint(key) : 0;
            if (fingerprint != 0) {
                room -= key.length() + Long.BYTES;
                cut = room < 0 || lines.size() == MAX_LINES;
                if (!cut) {
                    lines.add(new PeerMessage.Line(key, fingerprint));
                }
            }
        }
        return new PeerMessage.Checked(
                region.name(), check.round(), region.size(), fingerprints, lines, cut);
    }
}
