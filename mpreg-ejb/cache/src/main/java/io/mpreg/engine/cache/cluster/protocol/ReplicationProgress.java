package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.time.VectorClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks each node's write sequence in a region: the writes held without a gap, and the missing
 * ones. Not thread-safe.
 */
public final class ReplicationProgress {

    /** The limit of writes remembered after a gap. Further writes are requested again. */
    private static final int MAX_AHEAD = 4096;

    private final Map<String, Track> tracks = new HashMap<>();
    private long round;
    private long firstValidRound;

    private static final class Track {
        long held;
        long highest;
        long reported;
        long expected;
        final Set<Long> ahead = new HashSet<>();

        void catchUp() {
            while (ahead.remove(held + 1)) {
                held++;
            }
            highest = Math.max(highest, held);
        }
    }

    /**
     * Checks the sequence number of an incoming write.
     *
     * @return whether it reveals a new gap; if so, no write of that node counts as held
     */
    public boolean detectGap(String owner, long sequence) {
        Track track = track(owner);
        // Writes from before the first contact are missing, but nothing here is stale for it.
        boolean gap = track.highest > 0 && sequence > track.highest + 1;
        if (gap) {
            lose(track);
        }
        track.highest = Math.max(track.highest, sequence - 1);
        return gap;
    }

    /** Returns whether a write was received before. */
    public boolean had(String owner, long sequence) {
        Track track = track(owner);
        return sequence <= track.held || track.ahead.contains(sequence);
    }

    /** Records that a write was applied. */
    public void arrived(String owner, long sequence) {
        Track track = track(owner);
        track.highest = Math.max(track.highest, sequence);
        if (sequence > track.held && track.ahead.size() < MAX_AHEAD) {
            track.ahead.add(sequence);
            track.catchUp();
        }
    }

    /**
     * Records the sequence number that a node reports for itself.
     *
     * @return whether it reveals a new gap
     */
    public boolean heard(String owner, long sequence) {
        return detectGap(owner, sequence + 1);
    }

    /** Records a node's sequence number as a third node reports it. The writes may be in flight. */
    public void reportedByOther(String owner, long sequence) {
        Track track = track(owner);
        track.reported = Math.max(track.reported, sequence);
    }

    /**
     * Returns the nodes whose reported writes have not arrived since the previous call. None of
     * their writes counts as held afterwards.
     */
    public List<String> overdue() {
        List<String> overdue = new ArrayList<>();
        tracks.forEach(
                (owner, track) -> {
                    if (track.held < track.expected && track.highest < track.expected) {
                        if (track.highest > 0) {
                            lose(track);
                            overdue.add(owner);
                        }
                        track.highest = track.expected;
                    }
                    track.expected = track.reported;
                });
        return overdue;
    }

    /** Marks a node's writes up to a sequence number as held. */
    public void holds(String owner, long sequence) {
        Track track = track(owner);
        if (sequence > track.held) {
            track.held = sequence;
            track.ahead.removeIf(later -> later <= sequence);
        }
        track.catchUp();
    }

    /** Returns whether a known write of a node is missing. */
    public boolean lacks(String owner) {
        Track track = track(owner);
        return track.held < track.highest;
    }

    /** Returns whether any known write is missing. */
    public boolean incomplete() {
        return tracks.values().stream().anyMatch(track -> track.held < track.highest);
    }

    /** Returns the sequence number reached without a gap for each node. */
    public VectorClock held() {
        Map<String, Long> held = new HashMap<>();
        tracks.forEach((owner, track) -> held.put(owner, track.held));
        return new VectorClock(held);
    }

    /** Returns whether this node holds a write beyond the given progress. */
    public boolean ahead(VectorClock held) {
        return tracks.entrySet().stream()
                .anyMatch(track -> track.getValue().held > held.of(track.getKey()));
    }

    /** Starts a request for missing writes and returns its round number. */
    public long ask() {
        return ++round;
    }

    /**
     * Records a complete reply.
     *
     * @param asked the round number of the request
     * @param held the progress of the replying node
     */
    public void answered(long asked, VectorClock held) {
        if (awaits(asked)) {
            held.counts().forEach(this::holds);
        }
    }

    /** Returns whether a reply to this round is still valid. */
    public boolean awaits(long asked) {
        return asked >= firstValidRound && asked <= round;
    }

    /** Returns a view of the tracked writers; removing one forgets its progress. */
    public Set<String> writers() {
        return tracks.keySet();
    }

    private void lose(Track track) {
        track.held = 0;
        track.ahead.clear();
        // Replies in flight assume that this node still has the writes it now drops.
        firstValidRound = ++round;
    }

    private Track track(String owner) {
        return tracks.computeIfAbsent(owner, o -> new Track());
    }
}
