package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.spi.MachineFiles.Range;
import io.mpreg.engine.queue.spi.RecentSends;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ReplicatedState} that concerns streams: the retained offsets and the cursors
 * of each. The messages are in each replica's own stream logs.
 */
final class StreamStates {
    /** The offset of a message that is in no stream. */
    static final long NO_OFFSET = RecentSends.NO_OFFSET;

    private static final long OBJECT_BYTES = 128;

    private final Map<Integer, OneStream> byQueue = new TreeMap<>();

    /** Receives the changes that the stream logs must follow. */
    interface Changes {
        /** Ignores the changes, for a state that is only looked at. */
        Changes IGNORED = new Changes() {};

        default void defined(StoredQueue stream) {}

        default void appended(StreamAttachment message) {}

        default void trimmed(int queue, long first) {}

        default void restarted(int queue, long next) {}

        default void dropped(int queue) {}
    }

    /** The stored state of a consumer group. */
    @SuppressWarnings("ArrayRecordComponent") // The state is neither copied nor compared.
    record Cursor(int queue, int bit, byte[] state) {}

    private static final class OneStream {
        final Map<Integer, byte[]> cursors = new TreeMap<>(StreamStore.RECOVERY_ORDER);
        long first;
        long next;
    }

    boolean isEmpty() {
        return byQueue.isEmpty();
    }

    boolean has(int queue) {
        return byQueue.containsKey(queue);
    }

    void define(StoredQueue stream, Changes changes) {
        byQueue.computeIfAbsent(stream.number(), any -> new OneStream());
        changes.defined(stream);
    }

    void drop(int queue, Changes changes) {
        if (byQueue.remove(queue) != null) {
            changes.dropped(queue);
        }
    }

    /** Gives an attachment the next offset of a stream, and returns it. */
    long append(int queue, long ref, Changes changes) {
        OneStream stream = Objects.requireNonNull(byQueue.get(queue));
        changes.appended(new StreamAttachment(queue, ref, stream.next));
        return stream.next++;
    }

    void trim(int queue, long first, Changes changes) {
        OneStream stream = byQueue.get(queue);
        if (stream != null && first > stream.first) {
            stream.first = Math.min(first, stream.next);
            changes.trimmed(queue, stream.first);
        }
    }

    void restart(int queue, long next, Changes changes) {
        OneStream stream = byQueue.get(queue);
        if (stream != null && next >= stream.next) {
            stream.first = next;
            stream.next = next;
            changes.restarted(queue, next);
        }
    }

    void cursor(int queue, int bit, byte @Nullable [] state) {
        OneStream stream = byQueue.get(queue);
        if (stream != null) {
            stream.cursors.compute(bit, (same, before) -> state);
        }
    }

    /** Returns the retained offsets of each stream. */
    List<Range> retained() {
        List<Range> all = new ArrayList<>();
        byQueue.forEach((queue, stream) -> all.add(new Range(queue, stream.first, stream.next)));
        return all;
    }

    List<Cursor> cursors() {
        List<Cursor> all = new ArrayList<>();
        byQueue.forEach(
                (queue, stream) ->
                        stream.cursors.forEach(
                                (bit, state) -> all.add(new Cursor(queue, bit, state))));
        return all;
    }

    long heapBytes() {
        long bytes = 0;
        for (OneStream stream : byQueue.values()) {
            bytes += OBJECT_BYTES;
            for (byte[] state : stream.cursors.values()) {
                bytes += OBJECT_BYTES + state.length;
            }
        }
        return bytes;
    }

    /** Writes all but the queue numbers, which follow from the definitions. */
    void write(BinaryWriter out) {
        for (OneStream stream : byQueue.values()) {
            out.number(stream.first).number(stream.next);
            out.list(
                    stream.cursors.entrySet(),
                    (cursor, to) -> to.number(cursor.getKey()).sized(cursor.getValue()));
        }
    }

    /** Reads the states of the streams that are defined. */
    void read(BinaryReader in) {
        for (OneStream stream : byQueue.values()) {
            stream.first = in.number();
            stream.next = in.number();
            for (long i = in.number(); i > 0; i--) {
                stream.cursors.put((int) in.number(), in.sized());
            }
        }
    }
}
