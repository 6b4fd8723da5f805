package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.spi.JournalRecord;
import java.nio.ByteBuffer;

/** The records that a journal writes. */
public final class Parts {

    private Parts() {}

    /** An appender's record. */
    public record Data(int type, byte[] header, byte[] body) implements NewRecord {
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

    /** An appender's record at a new place. */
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

    /** Names dead records. */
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

    /** Says which segment is the oldest from now on. */
    public record Trim(long oldest) implements NewRecord {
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
