package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.cache.spi.CacheMessageClass;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.time.VectorClock;
import java.util.List;
import java.util.Map;

/** A message between the caches of two nodes. */
public sealed interface PeerMessage {

    /** Returns the region concerned, or an empty string for all regions. */
    default String region() {
        return "";
    }

    /** Returns the class that sets the message's priority. */
    default CacheMessageClass kind() {
        return CacheMessageClass.COORDINATION;
    }

    /**
     * An invalidation.
     *
     * @param previous the number of the message before it; 0 for none
     * @param sequence the sender's message number in the region; 0 if it does not have the region
     * @param by the selector: KEY, PATTERN, TAG or DEPENDENCY
     * @param issued the sender's hybrid clock; 0 if only copies are meant
     */
    record Invalidate(
            String region, long previous, long sequence, String by, String value, long issued)
            implements PeerMessage {
        public Invalidation invalidation() {
            return new Invalidation(Invalidation.By.valueOf(by), value);
        }

        @Override
        public CacheMessageClass kind() {
            return CacheMessageClass.INVALIDATION;
        }
    }

    /**
     * A replicated write.
     *
     * @param known the writer's progress in the region
     */
    record Write(String region, WriteRecord record, VectorClock known, Purpose purpose)
            implements PeerMessage {}

    /** The purpose of a write, which decides its event. The order is that of the protocol. */
    enum Purpose {
        /** A caller wrote or removed the entry. */
        CHANGE,
        /** An invalidation dropped the entry. */
        INVALIDATION,
        /** The writer repeats the value that it has found. */
        REPETITION
    }

    /** New lifetimes of replicated entries. */
    record Touches(String region, List<Touch> touches) implements PeerMessage {
        public Touches {
            touches = List.copyOf(touches);
        }
    }

    /**
     * An invalidation in a replicated region. The sender replicates the removal of its own entries
     * one by one; the sweep covers entries that only other nodes have.
     *
     * @param issued the sender's hybrid clock; 0 to spare all that atomic operations wrote
     */
    record Sweep(String region, long sequence, String by, String value, long issued)
            implements PeerMessage {}

    /** A request for the sweeps after sequence number {@code held}. */
    record Missed(String region, long held) implements PeerMessage {}

    /**
     * A summary of the sender's progress.
     *
     * @param sent the number of invalidations sent, by region
     * @param held the progress of each replicated region
     * @param fingerprints the fingerprint of each replicated region
     * @param definitions the fingerprint of all regions' definitions
     */
    record Digest(
            Map<String, Long> sent,
            Map<String, VectorClock> held,
            Map<String, Long> fingerprints,
            long definitions)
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
     * A request for missing writes.
     *
     * @param round the number of the request
     * @param held the requester's progress
     * @param fingerprints the requester's fingerprints, if it also wants every part that differs
     */
    record Ask(String region, long round, VectorClock held, RegionFingerprints fingerprints)
            implements PeerMessage {}

    /**
     * The reply to {@link Ask}, or one part of a large reply.
     *
     * @param held the sender's progress
     * @param left each node's latest write that the sender evicted or expired and then forgot
     * @param complete the mask of the {@link RegionFingerprints} parts that are sent in full; in
     *     these parts, a write that the sender has seen and does not list is gone
     * @param part the index of this message in the reply, from 0
     */
    record State(
            String region,
            long round,
            VectorClock held,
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

    /**
     * Regions that exist, and regions that were removed.
     *
     * @param asks whether the receiver is to reply with all that it knows
     */
    record Definitions(List<DatedDefinition> present, List<DatedDefinition> removed, boolean asks)
            implements PeerMessage {}

    /**
     * A consistency check.
     *
     * @param fingerprints the requester's fingerprints
     * @param repair whether the receiver should ask the requester for the parts that differ
     */
    record Check(String region, long round, RegionFingerprints fingerprints, boolean repair)
            implements PeerMessage {}

    /**
     * The reply to {@link Check}.
     *
     * @param entries the sender's number of entries
     * @param fingerprints the sender's fingerprints
     * @param lines the entries of the parts whose fingerprints differ
     * @param cut whether the list was truncated
     */
    record Checked(
            String region,
            long round,
            long entries,
            RegionFingerprints fingerprints,
            List<Line> lines,
            boolean cut)
            implements PeerMessage {
        public Checked {
            lines = List.copyOf(lines);
        }
    }

    /** A key and the fingerprint of its entry. */
    record Line(String key, long fingerprint) {}
}
