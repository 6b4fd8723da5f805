package io.mpreg.engine.consensus.log;

import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.journal.spi.JournalRecord;
import java.nio.ByteBuffer;

/**
 * The start of the header of each stored record.
 *
 * @param token the replica
 * @param key a log index, the reference of an attachment, or a clock offset
 * @param number a term, the length of a summary, or the number of a part
 * @param detail the kind and the attachment count of an entry, or 1 for a received snapshot
 */
record RecordHead(long token, long key, int number, int detail) {
    static final int IDENTITY = 1;
    static final int TERM = 2;
    static final int ENTRY = 3;
    static final int ATTACHMENT = 4;

    /** An attachment that was fetched for a snapshot. */
    static final int FETCHED = 5;

    static final int SNAPSHOT_PART = 6;

    /** The end of a snapshot, which makes its parts count. */
    static final int SNAPSHOT = 7;

    static final int BYTES = 25;
    private static final byte VERSION = 1;

    byte[] toBytes(byte[] rest) {
        return ByteBuffer.allocate(BYTES + rest.length)
                .put(VERSION)
                .putLong(token)
                .putLong(key)
                .putInt(number)
                .putInt(detail)
                .put(rest)
                .array();
    }

    /** Returns the header of a record that is no attachment, with a log index at its end. */
    byte[] toBytes(long index) {
        return toBytes(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    /** Reads the index after the head; 0 in a record without one, as of 0.4.0. */
    static long index(ByteBuffer rest) {
        return rest.remaining() < Long.BYTES ? 0 : rest.getLong();
    }

    static RecordHead read(ByteBuffer header) {
        byte version = header.get();
        if (version != VERSION) {
            throw UnknownFormat.of("record version", version);
        }
        return new RecordHead(header.getLong(), header.getLong(), header.getInt(), header.getInt());
    }

    static byte[] copy(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }

    static byte[] body(JournalRecord record) {
        return copy(record.body().duplicate(), record.body().remaining());
    }

    static Attachment attachment(JournalRecord record) {
        ByteBuffer header = record.header().duplicate();
        int summary = read(header).number;
        return new Attachment(copy(header, header.remaining()), summary, body(record));
    }
}
