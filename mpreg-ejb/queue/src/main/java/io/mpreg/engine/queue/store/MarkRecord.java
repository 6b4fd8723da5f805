package io.mpreg.engine.queue.store;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.StoredMark;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The record format for a batch of deduplication marks. */
final class MarkRecord {

    /** Only the last mark of a record may go beyond this size. */
    static final int TARGET_BYTES = 8 << 10;

    private static final int VERSION = 1;
    private static final DedupeKey.Kind[] KINDS = DedupeKey.Kind.values();

    private MarkRecord() {}

    /** Encodes the marks in as many records as needed. */
    static List<byte[]> write(List<StoredMark> marks) {
        List<byte[]> records = new ArrayList<>(1);
        FieldWriter out = new FieldWriter().bits8(VERSION);
        for (StoredMark mark : marks) {
            if (out.size() >= TARGET_BYTES) {
                records.add(out.toBytes());
                out = new FieldWriter().bits8(VERSION);
            }
            DedupeKey.Kind kind = mark.key().kind();
            out.number(mark.queue())
                    .bits64(mark.until())
                    .bits8(kind.ordinal())
                    .bits64(mark.id().high())
                    .bits64(mark.id().low());
            if (kind != DedupeKey.Kind.MESSAGE_ID) {
                out.text(mark.key().text());
            }
        }
        records.add(out.toBytes());
        return records;
    }

    static List<StoredMark> read(ByteBuffer record) {
        FieldReader in = new FieldReader(record);
        FieldReader.checkVersion("mark", in.bits8(), VERSION);
        List<StoredMark> marks = new ArrayList<>();
        while (in.hasMore()) {
            int queue = (int) in.number();
            long until = in.bits64();
            DedupeKey.Kind kind = KINDS[in.bits8()];
            Ulid id = new Ulid(in.bits64(), in.bits64());
            boolean own = kind == DedupeKey.Kind.MESSAGE_ID;
            DedupeKey key = own ? new DedupeKey.MessageId(id) : DedupeKey.of(kind, in.text());
            marks.add(new StoredMark(queue, key, id, until));
        }
        return marks;
    }
}
