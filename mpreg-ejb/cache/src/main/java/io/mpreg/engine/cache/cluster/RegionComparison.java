package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.CacheDifference;
import io.mpreg.api.cache.CacheDifference.Kind;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.store.RegionEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the differences as the replies to a consistency check arrive.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionComparison {

    private static final int MAX_DIFFERENCES = 1000;

    private final @Nullable Region region;
    private final Set<String> silent;
    private final Map<String, Long> entries = new HashMap<>();
    private final List<CacheDifference> differences = new ArrayList<>();
    private final Set<String> elsewhere = new HashSet<>();
    private boolean cut;

    /**
     * Starts a comparison.
     *
     * @param region the region, if this node has it
     * @param asked the nodes that should reply
     */
    RegionComparison(@Nullable Region region, Set<String> asked) {
        this.region = region;
        this.silent = new HashSet<>(asked);
    }

    /** Records a reply and returns whether it was the last one awaited. */
    synchronized boolean answered(String from, PeerMessage.Checked answer) {
        if (!silent.remove(from)) {
            return false;
        }
        state(from, answer);
        if (region != null) {
            compare(from, region, answer);
        }
        return silent.isEmpty();
    }

    /** Records the number of entries that a node reports. */
    synchronized void state(String node, PeerMessage.Checked answer) {
        entries.put(node, answer.entries());
    }

    private void compare(String from, Region here, PeerMessage.Checked answer) {
        // In INVALIDATION mode nodes may hold different keys, so only unequal values count.
        boolean same = here.spec().mode() == RegionSpec.Mode.REPLICATED;
        RegionCoordinator coordinator = RegionCoordinator.of(here);
        Set<String> theirs = new HashSet<>();
        for (PeerMessage.Line line : answer.lines()) {
            theirs.add(line.key());
            long own = coordinator.fingerprint(line.key());
            if (own == 0) {
                elsewhere.add(line.key());
            }
            if (own != line.fingerprint() && (own != 0 || same)) {
                add(line.key(), own == 0 ? Kind.MISSING_HERE : Kind.VALUE, from);
            }
        }
        cut |= answer.cut();
        if (same && !answer.cut()) {
            long mask = coordinator.fingerprints().differing(answer.fingerprints());
            for (RegionEntry entry : here.entries()) {
                String key = entry.key();
                if (RegionFingerprints.within(mask, key) && !theirs.contains(key)) {
                    add(key, Kind.MISSING_THERE, from);
                }
            }
        }
    }

    private void add(String key, Kind kind, String node) {
        if (differences.size() < MAX_DIFFERENCES) {
            differences.add(new CacheDifference(key, kind, node));
        } else {
            cut = true;
        }
    }

    synchronized ConsistencyReport report() {
        long here = region == null ? 0 : region.size();
        long most = entries.values().stream().mapToLong(Long::longValue).max().orElse(0);
        return new ConsistencyReport(
                Math.max(most, here + elsewhere.size()), entries, silent, differences, cut);
    }
}
