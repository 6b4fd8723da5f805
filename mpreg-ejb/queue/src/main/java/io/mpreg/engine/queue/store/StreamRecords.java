package io.mpreg.engine.queue.store;

import io.mpreg.engine.queue.spi.StoredMark;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record formats of a stream in the journal: an appended message, and a cursor. */
final class StreamRecords {
    private static final int VERSION = 1;

    /** The place of the offset, which follows the version. */
    private static final int OFFSET_AT = 1;

    private StreamRecords() {}

    /**
     * The header of an appended message, whose body is the payload.
     *
     * @param batch the number of its batch; 0 if none
     * @param message a {@link MessageRecord}, as the stream log gets it
     */
    record Appended(long offset, long batch, List<StoredMark> marks, byte[] message) {}

    /**
     * A cursor.
     *
     * @param state null if the record removes the cursor
     */
    record Cursor(int queue, int bit, byte @Nullable [] state) {}

    /** Encodes the header of an appended message, which {@link #setOffset} completes. */
    static byte[] appended(long batch, List<StoredMark> marks, byte[] message) {
        List<byte[]> forms = marks.isEmpty() ? List.of() : MarkRecord.write(marks);
        FieldWriter out = new FieldWriter().bits8(VERSION).bits64(0).number(batch);
        out.number(forms.size());
        forms.forEach(out::sized);
        return out.sized(message).toBytes();
    }

    static void setOffset(byte[] appended, long offset) {
        ByteBuffer.wrap(appended).putLong(OFFSET_AT, offset);
    }

    static Appended appended(ByteBuffer header) {
        FieldReader in = new FieldReader(header);
        FieldReader.checkVersion("stream's message", in.bits8(), VERSION);
        long offset = in.bits64();
        long batch = in.number();
        List<StoredMark> marks = new ArrayList<>(0);
        for (long i = in.number(); i > 0; i--) {
            marks.addAll(MarkRecord.read(ByteBuffer.wrap(in.sized())));
        }
        return new Appended(offset, batch, List.copyOf(marks), in.sized());
    }

    static byte[] cursor(Cursor cursor) {
        FieldWriter out = new FieldWriter().bits8(VERSION).number(cursor.queue).number(cursor.bit);
        return (cursor.state == null ? out : out.sized(cursor.state)).toBytes();
    }

    static Cursor cursor(ByteBuffer header) {
        FieldReader in = new FieldReader(header);
        FieldReader.checkVersion("cursor", in.bits8(), VERSION);
        return new Cursor((int) in.number(), (int) in.number(), in.hasMore() ? in.sized() : null);
    }
}
