package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.RecentSends;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.UnsettledSends;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The state that all replicas of a group agree on: the content of a queue store, without the
 * messages' bytes. It depends on nothing but the commands.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class ReplicatedState {
    /** The version of an image without streams. */
    private static final int PLAIN = 1;

    /** The version that goes on with the streams, and with the offsets of the recent sends. */
    private static final int WITH_STREAMS = 2;

    /** The version that goes on after that with the deposited sends of a pair. */
    private static final int WITH_DEPOSITED = 3;

    /** The limit of sending nodes; the one that has been silent longest goes first. */
    private static final int MAX_ORIGINS = 256;

    private static final long MESSAGE_BYTES = 24;
    private static final long OBJECT_BYTES = 192;

    private final Map<Integer, StoredQueue> queues = new TreeMap<>();
    private final UnfinishedMessages messages = new UnfinishedMessages();
    private final Map<Long, StoredCopies> copies = new HashMap<>();
    private final Map<StoredMark.Pool, ArrayDeque<StoredMark>> marks =
            new TreeMap<>(
                    Comparator.comparingInt(StoredMark.Pool::queue)
                            .thenComparing(StoredMark.Pool::receipts));
    private final Map<StoredMark.Slot, StoredMark> series =
            RecentMap.lastAdded(MessageSeries.MAX_PER_RECEIVER);
    private final Map<Integer, UnsettledSends<Boolean>> stamped = new TreeMap<>();
    private final Map<String, OriginSends> origins = RecentMap.lastUsed(MAX_ORIGINS);
    private final StreamStates streams = new StreamStates();
    private int highestNumber;
    private long time;

    /** A copy of the state, from which a leader builds its queues. */
    @SuppressWarnings("ArrayRecordComponent") // It has an element for each message.
    record Contents(
            List<StoredQueue> queues,
            int highestNumber,
            List<StoredMark> marks,
            long[] refs,
            Map<Long, StoredCopies> copies,
            List<StreamStates.Cursor> cursors) {}

    Contents contents() {
        return new Contents(
                queues(),
                highestNumber,
                currentMarks(),
                messages.refs(),
                new HashMap<>(copies),
                streams.cursors());
    }

    List<StoredQueue> queues() {
        return List.copyOf(queues.values());
    }

    boolean has(int queue) {
        return queues.containsKey(queue);
    }

    /** Returns whether a queue has existed, and is gone for good. */
    boolean isDropped(int queue) {
        return queue <= highestNumber && !has(queue);
    }

    String nameOf(int queue) {
        return Objects.requireNonNull(queues.get(queue)).name();
    }

    StreamStates streams() {
        return streams;
    }

    int messageCount() {
        return messages.size();
    }

    /** Applies an entry. */
    AppliedSends apply(long index, byte[] commands, StreamStates.Changes changes) {
        BinaryReader in = BinaryReader.record(commands);
        time = in.number();
        AppliedSends sends = new AppliedSends();
        OriginSends origin = null;
        int ordinal = 0;
        boolean keeps = false;
        for (int code = in.octet(); code != CommandBatch.END; code = in.octet()) {
            switch (code) {
                case CommandBatch.DEFINE -> define(RecordFormats.queue(in.sized()), changes);
                case CommandBatch.DROP -> drop((int) in.number(), changes);
                case CommandBatch.ORIGIN -> origin = origin(in.text());
                case CommandBatch.KEEP_REPEATS -> keeps = true;
                case CommandBatch.PUT, CommandBatch.REPEAT -> {
                    int queue = (int) in.number();
                    long fingerprint = in.number();
                    OriginSends ofNode = Objects.requireNonNull(origin);
                    if (code == CommandBatch.REPEAT && ofNode.find(fingerprint).isPresent()) {
                        sends.repeated(ordinal);
                    } else if (has(queue)) {
                        ofNode.recent().add(fingerprint, StreamStates.NO_OFFSET);
                        messages.add(Attachment.ref(index, ordinal), queue);
                    }
                    if (keeps && code == CommandBatch.REPEAT && has(queue)) {
                        ofNode.deposited().add(fingerprint, StreamStates.NO_OFFSET, time);
                    }
                    ordinal++;
                }
                case CommandBatch.APPEND, CommandBatch.APPEND_REPEAT -> {
                    int queue = (int) in.number();
                    long fingerprint = in.number();
                    List<byte[]> keys = in.list(BinaryReader::sized);
                    OriginSends ofNode = Objects.requireNonNull(origin);
                    OptionalLong known =
                            code == CommandBatch.APPEND
                                    ? OptionalLong.empty()
                                    : ofNode.find(fingerprint);
                    if (known.isPresent()) {
                        sends.repeated(ordinal);
                        sends.offset(ordinal, known.getAsLong());
                    } else if (streams.has(queue)) {
                        long offset =
                                streams.append(queue, Attachment.ref(index, ordinal), changes);
                        ofNode.recent().add(fingerprint, offset);
                        sends.offset(ordinal, offset);
                        keys.forEach(key -> mark(RecordFormats.mark(key)));
                    }
                    if (keeps && code == CommandBatch.APPEND_REPEAT && streams.has(queue)) {
                        ofNode.deposited().add(fingerprint, sends.offset(ordinal), time);
                    }
                    ordinal++;
                }
                case CommandBatch.CURSOR ->
                        streams.cursor(
                                (int) in.number(),
                                (int) in.number(),
                                in.flag() ? in.sized() : null);
                case CommandBatch.TRIM -> streams.trim((int) in.number(), in.number(), changes);
                case CommandBatch.RESTART ->
                        streams.restart((int) in.number(), in.number(), changes);
                case CommandBatch.FINISH -> finish(in.number());
                case CommandBatch.PROGRESS ->
                        progress(in.number(), RecordFormats.copies(in.sized()));
                case CommandBatch.MARK -> mark(RecordFormats.mark(in.sized()));
                default -> throw UnknownFormat.of("command", code);
            }
        }
        return sends;
    }

    /*
     * Queue numbers only grow. An unknown number at or below the highest belongs to a deleted
     * queue, which a late change must not bring back.
     */
    private void define(StoredQueue queue, StreamStates.Changes changes) {
        if (queue.number() > highestNumber || has(queue.number())) {
            queues.put(queue.number(), queue);
            highestNumber = Math.max(highestNumber, queue.number());
            if (queue.settings().isStream()) {
                streams.define(queue, changes);
            }
        }
    }

    private void drop(int number, StreamStates.Changes changes) {
        if (queues.remove(number) != null) {
            streams.drop(number, changes);
            marks.keySet().removeIf(pool -> pool.queue() == number);
            series.keySet().removeIf(slot -> slot.queue() == number);
            stamped.remove(number);
            messages.removeQueue(number);
            copies.keySet().removeIf(ref -> !messages.contains(ref));
        }
    }

    private OriginSends origin(String node) {
        return origins.computeIfAbsent(
                node, key -> new OriginSends(new RecentSends(OriginSends.WINDOW)));
    }

    private void finish(long ref) {
        messages.remove(ref);
        if (!copies.isEmpty()) {
            copies.remove(ref);
        }
    }

    private void progress(long ref, StoredCopies change) {
        if (messages.contains(ref)) {
            copies.merge(ref, change, StoredCopies::and);
        }
    }

    private void mark(StoredMark mark) {
        if (has(mark.queue()) && mark.key() instanceof DedupeKey.Stamped key) {
            stamped.computeIfAbsent(mark.queue(), any -> new UnsettledSends<>(gone -> {}))
                    .add(key, true);
        } else if (has(mark.queue()) && mark.isOfSeries()) {
            StoredMark before = series.remove(mark.slot());
            series.put(
                    mark.slot(),
                    before != null && before.id().compareTo(mark.id()) > 0 ? before : mark);
        } else if (has(mark.queue())) {
            ArrayDeque<StoredMark> all =
                    marks.computeIfAbsent(mark.pool(), key -> new ArrayDeque<>());
            all.add(mark);
            if (all.size() > mark.pool().limit()) {
                all.remove();
            }
        }
    }

    /*
     * Drops the expired deduplication marks and returns the rest. Replicas do this at different
     * moments, which is safe because an expired mark has no effect.
     */
    private List<StoredMark> currentMarks() {
        marks.values().forEach(all -> all.removeIf(mark -> mark.until() <= time));
        marks.values().removeIf(ArrayDeque::isEmpty);
        List<StoredMark> all = new ArrayList<>();
        marks.values().forEach(all::addAll);
        all.addAll(series.values());
        stamped.forEach((queue, sends) -> all.addAll(sends.marks(queue, any -> true)));
        return all;
    }

    long heapBytes() {
        return messages.size() * MESSAGE_BYTES
                + (copies.size()
                                + series.size()
                                + stamped.values().stream().mapToLong(UnsettledSends::size).sum()
                                + marks.values().stream().mapToLong(ArrayDeque::size).sum())
                        * OBJECT_BYTES
                + origins.values().stream().mapToLong(OriginSends::heapBytes).sum()
                + streams.heapBytes();
    }

    private int imageVersion() {
        if (origins.values().stream().anyMatch(one -> !one.deposited().isEmpty())) {
            return WITH_DEPOSITED;
        }
        return streams.isEmpty() ? PLAIN : WITH_STREAMS;
    }

    MachineImage toImage() {
        int version = imageVersion();
        return new MachineImage(
                messages.refs(),
                BinaryWriter.record(
                        out -> {
                            out.octet(version);
                            out.list(
                                    queues.values(),
                                    (queue, to) -> to.sized(RecordFormats.bytes(queue)));
                            messages.writeQueues(out.number(highestNumber).number(time));
                            out.list(
                                    copies.entrySet(),
                                    (one, to) ->
                                            to.number(one.getKey())
                                                    .sized(RecordFormats.bytes(one.getValue())));
                            out.list(
                                    currentMarks(),
                                    (mark, to) -> to.sized(RecordFormats.bytes(mark)));
                            out.list(
                                    origins.entrySet(),
                                    (one, to) ->
                                            one.getValue().recent().write(to.text(one.getKey())));
                            if (version >= WITH_STREAMS) {
                                streams.write(out);
                                origins.values().forEach(one -> one.recent().writeOffsets(out));
                            }
                            if (version == WITH_DEPOSITED) {
                                origins.values().forEach(one -> one.deposited().write(out));
                            }
                        }));
    }

    static boolean mayHaveStreams(MachineImage image) {
        return BinaryReader.record(image.state()).octet() >= WITH_STREAMS;
    }

    static ReplicatedState of(MachineImage image) {
        BinaryReader in = BinaryReader.record(image.state());
        int version = in.octet();
        if (version < PLAIN || version > WITH_DEPOSITED) {
            throw UnknownFormat.of("snapshot version", version);
        }
        ReplicatedState state = new ReplicatedState();
        for (byte[] queue : in.list(BinaryReader::sized)) {
            state.define(RecordFormats.queue(queue), StreamStates.Changes.IGNORED);
        }
        state.highestNumber = (int) in.number();
        state.time = in.number();
        for (long ref : image.refs()) {
            state.messages.add(ref, (int) in.number());
        }
        for (long i = in.number(); i > 0; i--) {
            state.copies.put(in.number(), RecordFormats.copies(in.sized()));
        }
        in.list(BinaryReader::sized).forEach(mark -> state.mark(RecordFormats.mark(mark)));
        for (long i = in.number(); i > 0; i--) {
            state.origins.put(in.text(), new OriginSends(RecentSends.read(in, OriginSends.WINDOW)));
        }
        if (version >= WITH_STREAMS) {
            state.streams.read(in);
            state.origins.values().forEach(one -> one.recent().readOffsets(in));
        }
        if (version == WITH_DEPOSITED) {
            state.origins.replaceAll(
                    (node, one) -> new OriginSends(one.recent(), DepositedSends.read(in)));
        }
        return state;
    }
}
