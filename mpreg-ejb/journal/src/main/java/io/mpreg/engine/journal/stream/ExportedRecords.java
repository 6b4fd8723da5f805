package io.mpreg.engine.journal.stream;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The verified records of a block that the log of another node has exported.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class ExportedRecords {
    private final List<byte[]> records;
    private final long next;

    ExportedRecords(StreamBlockCodec.Decoded block) {
        this.records = block.records();
        this.next = block.next();
    }

    /** Returns whether the block has the record of an offset. */
    public boolean has(long offset) {
        return records.stream().anyMatch(record -> offset(record) == offset);
    }

    /** Returns the offset of the first record; without any, the end of the block. */
    public long first() {
        return records.isEmpty() ? next : offset(records.get(0));
    }

    /**
     * Reads consecutive records like {@link StreamLog#read}, and stops before a missing one.
     *
     * @param to the offset before which the read ends at the latest
     * @return the offset after the last record that was read; without any, the start
     */
    public long read(long from, long to, long maxBytes, StreamLog.Sink sink) {
        long at = from;
        long bytes = 0;
        for (byte[] record : records) {
            if (offset(record) != at) {
                continue;
            }
            bytes += record.length;
            if (at >= to || (at > from && bytes > maxBytes)) {
                break;
            }
            ByteBuffer in = ByteBuffer.wrap(record);
            sink.record(
                    at++,
                    StreamRecordFormat.time(in, 0),
                    StreamRecordFormat.header(in, 0),
                    StreamRecordFormat.body(in, 0));
        }
        return at;
    }

    private static long offset(byte[] record) {
        return StreamRecordFormat.offset(ByteBuffer.wrap(record), 0);
    }
}
