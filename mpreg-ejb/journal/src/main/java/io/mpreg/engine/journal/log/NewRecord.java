package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.spi.JournalRecord;
import java.nio.ByteBuffer;

/** A record that has no position yet. */
public sealed interface NewRecord {

    /** Returns the size in bytes, without padding. */
    int length();

    /** Returns whether this counts as a live data record. */
    boolean isLive();

    /**
     * Encodes the record at a buffer offset, without its checksum. Called under the journal's lock.
     */
    void put(ByteBuffer buffer, int at, long sequence);

    /** A data record of the journal's user. */
    record Data(int type, byte[] header, byte[] body) implements NewRecord {
        @Override
        public int length() {
            return RecordFormat.HEAD + header.length + body.length;
        }

        @Override
        public boolean isLive() {
            return true;
        }

        @Override
        public void put(ByteBuffer buffer, int at, long sequence) {
            RecordFormat.head(
                    buffer,
                    at,
                    length(),
                    sequence,
                    RecordFormat.DATA,
                    (byte) 0,
                    type,
                    header.length,
                    sequence);
            buffer.put(at + RecordFormat.HEAD, header);
            buffer.put(at + RecordFormat.HEAD + header.length, body);
        }
    }

    /** A data record that compaction copies to a new position. */
    record Moved(JournalRecord entry) implements NewRecord {
        @Override
        public int length() {
            return RecordFormat.HEAD + 8 + entry.header().remaining() + entry.body().remaining();
        }

        @Override
        public boolean isLive() {
            return true;
        }

        @Override
        public void put(ByteBuffer buffer, int at, long sequence) {
            ByteBuffer header = entry.header();
            ByteBuffer body = entry.body();
            RecordFormat.head(
                    buffer,
                    at,
                    length(),
                    sequence,
                    RecordFormat.DATA,
                    RecordFormat.MOVED,
                    entry.type(),
                    header.remaining(),
                    entry.sequence());
            int to = at + RecordFormat.HEAD;
            buffer.putLong(to, entry.position());
            buffer.put(to + 8, header, header.position(), header.remaining());
            buffer.put(to + 8 + header.remaining(), body, body.position(), body.remaining());
        }
    }

    /** A list of released positions. */
    record Release(long[] positions) implements NewRecord {
        @Override
        public int length() {
            return RecordFormat.HEAD + 8 * positions.length;
        }

        @Override
        public boolean isLive() {
            return false;
        }

        @Override
        public void put(ByteBuffer buffer, int at, long sequence) {
            RecordFormat.head(
                    buffer,
                    at,
                    length(),
                    sequence,
                    RecordFormat.RELEASE,
                    (byte) 0,
                    0,
                    0,
                    positions.length);
            for (int i = 0; i < positions.length; i++) {
                buffer.putLong(at + RecordFormat.HEAD + 8 * i, positions[i]);
            }
        }
    }

    /** The number of the oldest segment from now on. */
    record Trim(long oldest) implements NewRecord {
        @Override
        public int length() {
            return RecordFormat.HEAD;
        }

        @Override
        public boolean isLive() {
            return false;
        }

        @Override
        public void put(ByteBuffer buffer, int at, long sequence) {
            RecordFormat.head(
                    buffer, at, length(), sequence, RecordFormat.TRIM, (byte) 0, 0, 0, oldest);
        }
    }
}
