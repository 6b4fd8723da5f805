package io.mpreg.engine.cache.cluster.protocol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The latest sweeps that this node sent for a region, and its progress through the sweeps of its
 * peers. Not thread-safe.
 */
public final class SweepLog {

    private static final int MAX_RETAINED = 1024;

    private final String region;
    private final Deque<PeerMessage.Sweep> sent = new ArrayDeque<>();
    private final Map<String, Heard> heard = new HashMap<>();
    private long count;

    private static final class Heard {
        long held;
        long highest;
        final Set<Long> ahead = new HashSet<>();
    }

    public SweepLog(String region) {
        this.region = region;
    }

    /** Returns the number of sweeps sent. */
    public long count() {
        return count;
    }

    /** Creates and records the next sweep. */
    public PeerMessage.Sweep append(String by, String value, long issued) {
        PeerMessage.Sweep sweep = new PeerMessage.Sweep(region, ++count, by, value, issued);
        sent.add(sweep);
        if (sent.size() > MAX_RETAINED) {
            sent.remove();
        }
        return sweep;
    }

    /** Returns the sweeps after a sequence number. */
    public List<PeerMessage.Sweep> after(long held) {
        if (held >= count) {
            return List.of();
        }
        List<PeerMessage.Sweep> missed = new ArrayList<>();
        long first = sent.isEmpty() ? count + 1 : sent.peek().sequence();
        if (held < first - 1) {
            // One sweep of all keys replaces the sweeps that are no longer retained. It is a guess,
            // so it spares locks and counters.
            missed.add(new PeerMessage.Sweep(region, first - 1, "PATTERN", "#", 0));
        }
        for (PeerMessage.Sweep sweep : sent) {
            if (sweep.sequence() > held) {
                missed.add(sweep);
            }
        }
        return missed;
    }

    /** Records that a peer's sweep was applied. */
    public void arrived(PeerMessage.Sweep sweep, String from) {
        Heard known = of(from, sweep.sequence() - 1);
        known.highest = Math.max(known.highest, sweep.sequence());
        if (sweep.by().equals("PATTERN") && sweep.value().equals("#")) {
            // A sweep of all keys makes the earlier ones unnecessary.
            known.held = Math.max(known.held, sweep.sequence());
        } else if (sweep.sequence() > known.held) {
            known.ahead.add(sweep.sequence());
        }
        while (known.ahead.remove(known.held + 1)) {
            known.held++;
        }
        known.ahead.removeIf(sequence -> sequence <= known.held);
    }

    /** Records the number of sweeps that a peer has sent. */
    public void heard(String from, long sent) {
        Heard known = of(from, sent);
        known.highest = Math.max(known.highest, sent);
    }

    /** Forgets the progress of former peers. */
    public void forget(Set<String> peers) {
        heard.keySet().removeAll(peers);
    }

    /** Returns whether sweeps of a peer are missing. */
    public boolean misses(String from) {
        Heard known = heard.get(from);
        return known != null && known.held < known.highest;
    }

    /** Returns the number of a peer's sweeps applied without a gap. */
    public long held(String from) {
        Heard known = heard.get(from);
        return known == null ? 0 : known.held;
    }

    /** Returns a peer's progress. Sweeps from before the first contact do not count as missing. */
    private Heard of(String from, long before) {
        return heard.computeIfAbsent(
                from,
                node -> {
                    Heard fresh = new Heard();
                    fresh.held = before;
                    fresh.highest = before;
                    return fresh;
                });
    }
}
