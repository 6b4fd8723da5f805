package io.mpreg.engine.journal.stream;

import io.mpreg.engine.journal.disk.Disk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The bytes in which records travel to another node: the sender's first offset, the range of
 * offsets that the block stands for, and the records as they are stored. An offset of the range
 * without a record was lost at the sender.
 */
final class StreamBlockCodec {

    private static final int PREFIX = 3 * Long.BYTES;
    private static final int FIRST_CAPACITY = 4 << 10;

    private StreamBlockCodec() {}

    static StreamLog.Block export(
            StreamChain chain, StreamLogReader reader, long from, int maxBytes) {
        Collector records = new Collector();
        long next = reader.read(from, Integer.MAX_VALUE, maxBytes, records);
        long start = Math.min(records.start, next);
        // Read afterwards, the first offset explains a start above the requested one.
        long first = Math.min(chain.first(), start);
        ByteBuffer out = records.out.putLong(0, first).putLong(8, start).putLong(16, next);
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return new StreamLog.Block(next, bytes);
    }

    /** Decodes and verifies a block. */
    static Decoded decode(Disk disk, byte[] block) {
        if (block.length < PREFIX) {
            throw StreamLogErrors.badBlock(disk, "it is too short");
        }
        ByteBuffer in = ByteBuffer.wrap(block);
        Decoded decoded = new Decoded(in.getLong(), in.getLong(), in.getLong(), new ArrayList<>());
        if (decoded.first < 0 || decoded.first > decoded.from || decoded.from > decoded.next) {
            throw StreamLogErrors.badBlock(disk, "its offsets are out of order");
        }
        long lowest = decoded.from;
        for (int at = PREFIX; at < block.length; at += StreamRecordFormat.length(in, at)) {
            if (block.length - at < StreamRecordFormat.HEAD
                    || !StreamRecordFormat.hasValidHead(in, at)
                    || StreamRecordFormat.length(in, at) > block.length - at
                    || !StreamRecordFormat.hasValidContent(in, at)
                    || StreamRecordFormat.offset(in, at) < lowest
                    || StreamRecordFormat.offset(in, at) >= decoded.next) {
                throw StreamLogErrors.badBlock(disk, "it is damaged at byte " + at);
            }
            lowest = StreamRecordFormat.offset(in, at) + 1;
            decoded.records.add(
                    Arrays.copyOfRange(block, at, at + StreamRecordFormat.length(in, at)));
        }
        return decoded;
    }

    /** The content of a block. */
    record Decoded(long first, long from, long next, List<byte[]> records) {}

    private static final class Collector implements StreamLogReader.Visitor {
        private ByteBuffer out = ByteBuffer.allocate(FIRST_CAPACITY).position(PREFIX);
        private long start = Long.MAX_VALUE;

        @Override
        public boolean take(RecordScanner record) {
            start = Math.min(start, record.offset());
            if (out.remaining() < record.length()) {
                int capacity = Math.max(2 * out.capacity(), out.position() + record.length());
                out = ByteBuffer.allocate(capacity).put(out.flip());
            }
            out.put(record.stored());
            return true;
        }

        @Override
        public void skipped(long from, long to) {
            start = Math.min(start, from);
        }
    }
}
