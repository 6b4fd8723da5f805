package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.spi.CacheMessageClass;
import io.mpreg.engine.time.VectorClock;
import java.util.List;
import java.util.Map;

/** What one cache tells another. */
public sealed interface PeerMessage {

    /** The region that it is about; empty if it is about all. */
    default String region() {
        return "";
    }

    /** Which of the five kinds it is. */
    default CacheMessageClass kind() {
        return CacheMessageClass.COORDINATION;
    }

    /**
     * Entries are not valid any more.
     *
     * @param sequence the number of the message among those of its sender in the region; 0 for one
     *     of a sender that does not have the region and does not count
     * @param by how the entries are named: KEY, PATTERN, TAG or DEPENDENCY
     */
    record Invalidate(String region, long sequence, String by, String value)
            implements PeerMessage {
        @Override
        public CacheMessageClass kind() {
            return CacheMessageClass.INVALIDATION;
        }
    }

    /**
     * A key was written.
     *
     * @param known what the writer holds of the region
     */
    record Write(String region, WriteRecord record, VectorClock known) implements PeerMessage {}

    /**
     * Entries of a replicated region are not valid any more. What the sender had it took out, and
     * told each; this is for what others have beyond that.
     */
    record Sweep(String region, long sequence, String by, String value) implements PeerMessage {}

    /** Asks for the sweeps that come after those that the sender has carried out. */
    record Missed(String region, long held) implements PeerMessage {}

    /**
     * How far the sender is.
     *
     * @param sent how many invalidations it told, by region
     * @param held what it holds of the replicated regions, by region
     * @param fingerprints the fingerprints of the replicated regions, by region
     */
    record Digest(
            Map<String, Long> sent, Map<String, VectorClock> held, Map<String, Long> fingerprints)
            implements PeerMessage {
        public Digest {
            sent = Map.copyOf(sent);
            held = Map.copyOf(held);
            fingerprints = Map.copyOf(fingerprints);
        }

        @Override
        public CacheMessageClass kind() {
            return CacheMessageClass.GOSSIP;
        }
    }

    /**
     * Asks for what is missing.
     *
     * @param round which question of the asker it is
     * @param held what the asker holds
     * @param fingerprints the fingerprints of the asker, if it doubts that they are right: then it
     *     also gets all of the parts in which they differ
     */
    record Ask(String region, long round, VectorClock held, RegionFingerprints fingerprints)
            implements PeerMessage {}

    /**
     * Answers {@link Ask}, in several parts if it is much.
     *
     * @param held what the sender holds
     * @param left the last write of each node that left the sender by itself and is forgotten there
     * @param complete the mask of the parts of the keys, by {@link RegionFingerprints}, of which it
     *     is everything that is live, so that whatever the sender knew of and is not among it is
     *     gone
     * @param part which part it is, from 0
     */
    record State(
            String region,
            long round,
            VectorClock held,
            RegionSpec spec,
            VectorClock left,
            long complete,
            int part,
            int parts,
            List<WriteRecord> records)
            implements PeerMessage {
        public State {
            records = List.copyOf(records);
        }
    }

    /** A region was removed with all its entries. */
    record Remove(String region) implements PeerMessage {}

    /**
     * Asks how many entries there are and what they are.
     *
     * @param fingerprints the fingerprints of the asker
     * @param repair whether the one who is asked is to ask the asker for what differs
     */
    record Check(String region, long round, RegionFingerprints fingerprints, boolean repair)
            implements PeerMessage {}

    /**
     * Answers {@link Check}.
     *
     * @param entries how many there are
     * @param fingerprints the fingerprints of the sender
     * @param lines the entries of the parts in which the fingerprints differ
     * @param cut whether there are more than could be sent
     */
    record Checked(
            String region,
            long round,
            long entries,
            RegionFingerprints fingerprints,
            VectorClock held,
            List<Line> lines,
            boolean cut)
            implements PeerMessage {
        public Checked {
            lines = List.copyOf(lines);
        }

        /** Of somebody who does not have the region. */
        public static Checked nothing(String region, long round) {
            return new Checked(
                    region,
                    round,
                    0,
                    RegionFingerprints.NOTHING,
                    VectorClock.ZERO,
                    List.of(),
                    false);
        }
    }

    /** An entry and its print. */
    record Line(String key, long fingerprint) {}
}
