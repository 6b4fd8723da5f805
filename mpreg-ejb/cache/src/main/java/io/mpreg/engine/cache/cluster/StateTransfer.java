package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import io.mpreg.engine.cache.cluster.protocol.Siblings;
import io.mpreg.engine.cache.cluster.protocol.WriteContent;
import io.mpreg.engine.cache.cluster.protocol.WriteRecord;
import io.mpreg.engine.cache.cluster.protocol.WriteStamp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.VectorClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends peers the writes they lack, and collects replies that arrive in several parts.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StateTransfer {

    private static final int PART_RECORDS = 512;
    private static final int PART_BYTES = 256 << 10;

    private static final int MAX_PARTIAL_REPLIES = 16;
    private static final long SILENCE_NANOS = Duration.ofMillis(900).toNanos();

    private final Region region;
    private final PeerOutbox outbox;
    private final WriteTable records;
    private final Map<Long, PartialReply> answers = RecentMap.lastAdded(MAX_PARTIAL_REPLIES);
    private volatile boolean expecting;
    private volatile long lastSign;

    /** The parts of a reply received so far. */
    private static final class PartialReply {
        final Set<Integer> parts = new HashSet<>();
        final Map<String, Set<WriteStamp>> seen = new HashMap<>();
    }

    StateTransfer(Region region, PeerOutbox outbox, WriteTable records) {
        this.region = region;
        this.outbox = outbox;
        this.records = records;
    }

    /** Returns whether a reply is expected or arriving, so that another request would repeat it. */
    boolean isUnderWay() {
        return expecting && outbox.clock().nanos() - lastSign < SILENCE_NANOS;
    }

    private void expect(boolean more) {
        lastSign = outbox.clock().nanos();
        expecting = more;
    }

    void ask(String peer, PeerMessage.Ask question) {
        expect(true);
        outbox.send(peer, question);
        outbox.publishLocally(region.topics().coordination("repair"), question);
    }

    /**
     * Sends the writes that the requester lacks.
     *
     * @param held this node's progress without gaps
     */
    void answer(String asker, PeerMessage.Ask ask, VectorClock held) {
        VectorClock forgotten = records.forgotten();
        boolean full =
                forgotten.counts().entrySet().stream()
                        .anyMatch(owner -> ask.held().of(owner.getKey()) < owner.getValue());
        long complete =
                full
                        ? RegionFingerprints.ALL
                        : records.fingerprints().differing(ask.fingerprints());
        List<List<WriteRecord>> packets = new ArrayList<>();
        packets.add(new ArrayList<>());
        long[] bytes = new long[1];
        records.forEach(
                (key, known) -> {
                    // Send all siblings or none, including bare stamps. A losing write sent alone
                    // could win at the receiver.
                    if (RegionFingerprints.within(complete, key)
                            || lacks(ask.held(), known.siblings())) {
                        known.siblings().records().forEach(record -> add(packets, record, bytes));
                    }
                });
        // Read last, so that it covers writes that were evicted during the iteration.
        VectorClock left = records.evictedAndForgotten();
        List<PeerMessage> parts = new ArrayList<>();
        for (int part = 0; part < packets.size(); part++) {
            parts.add(
                    new PeerMessage.State(
                            region.name(),
                            ask.round(),
                            held,
                            left,
                            complete,
                            part,
                            packets.size(),
                            packets.get(part)));
        }
        outbox.transfer(asker, region.name(), parts);
    }

    private static boolean lacks(VectorClock held, WriteStamp stamp) {
        return held.of(stamp.owner()) < stamp.sequence();
    }

    private static boolean lacks(VectorClock held, Siblings siblings) {
        return siblings.records().stream().anyMatch(record -> lacks(held, record.stamp()));
    }

    private static void add(List<List<WriteRecord>> packets, WriteRecord record, long[] bytes) {
        WriteContent content = record.content();
        List<WriteRecord> last = packets.get(packets.size() - 1);
        long size = 200L + record.key().length() + (content == null ? 0 : content.value().size());
        if (last.size() >= PART_RECORDS || (bytes[0] + size > PART_BYTES && !last.isEmpty())) {
            last = new ArrayList<>();
            packets.add(last);
            bytes[0] = 0;
        }
        bytes[0] += size;
        last.add(record);
    }

    /** Records a part and returns whether the reply is now complete. */
    synchronized boolean complete(PeerMessage.State state) {
        PartialReply answer = answers.computeIfAbsent(state.round(), round -> new PartialReply());
        for (WriteRecord record : state.records()) {
            if (RegionFingerprints.within(state.complete(), record.key())) {
                answer.seen.computeIfAbsent(record.key(), k -> new HashSet<>()).add(record.stamp());
            }
        }
        expect(state.part() + 1 < state.parts());
        return answer.parts.add(state.part()) && answer.parts.size() == state.parts();
    }

    /**
     * Returns the live local writes that the sender has seen but no longer has.
     *
     * @param sure whether to leave out writes that the sender may have evicted
     */
    synchronized List<WriteRecord> unknownTo(PeerMessage.State state, boolean sure) {
        List<WriteRecord> unknown = new ArrayList<>();
        PartialReply answer = answers.remove(state.round());
        Map<String, Set<WriteStamp>> seen = answer == null ? Map.of() : answer.seen;
        records.forEach(
                (key, known) -> {
                    if (!RegionFingerprints.within(state.complete(), key)) {
                        return;
                    }
                    Set<WriteStamp> theirs = seen.getOrDefault(key, Set.of());
                    for (WriteRecord record : known.siblings().records()) {
                        if (record.isLive()
                                && !lacks(state.held(), record.stamp())
                                && (!sure || lacks(state.left(), record.stamp()))
                                && !theirs.contains(record.stamp())) {
                            unknown.add(record);
                        }
                    }
                });
        return unknown;
    }
}
