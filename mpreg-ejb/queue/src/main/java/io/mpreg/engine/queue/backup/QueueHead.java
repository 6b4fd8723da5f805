package io.mpreg.engine.queue.backup;

import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.GroupCursor;
import io.mpreg.engine.queue.store.RecordFormats;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The first block of a queue in a backup: its definition, and its figures at the moment of the
 * copy.
 *
 * @param millis that moment, since 1970
 * @param expected an upper bound of the number of its messages
 * @param held the copies that transactions held
 * @param first the first offset of a stream
 * @param next the offset behind its last message
 * @param cursors the places of its groups
 */
public record QueueHead(
        StoredQueue definition,
        long millis,
        long expected,
        long held,
        long first,
        long next,
        List<byte[]> cursors) {
    byte[] toBytes() {
        BlockBody out = new BlockBody(256).sized(RecordFormats.bytes(definition));
        LongStream.of(definition.settings().replicas(), millis, expected, held, first, next)
                .forEach(out::number);
        cursors.forEach(out::sized);
        return out.toBytes();
    }

    /** Reads the body of a block. */
    public static QueueHead of(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        return new QueueHead(
                RecordFormats.queue(BlockBody.sized(in))
                        .withReplicas(Math.toIntExact(in.getLong())),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                cursors(in));
    }

    private static List<byte[]> cursors(ByteBuffer in) {
        List<byte[]> all = new ArrayList<>();
        while (in.hasRemaining()) {
            byte[] cursor = BlockBody.sized(in);
            GroupCursor.read(cursor);
            all.add(cursor);
        }
        return all;
    }
}
