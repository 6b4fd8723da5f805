package io.mpreg.engine.queue.store;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.wire.transaction.DeliveryStamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The record format for a batch of deduplication marks. */
final class MarkRecord {

    /** Only the last mark of a record may go beyond this size. */
    static final int TARGET_BYTES = 8 << 10;

    private static final int VERSION = 1;

    /** The version that may have stamps. */
    private static final int WITH_STAMPS = 2;

    private static final DedupeKey.Kind[] KINDS = DedupeKey.Kind.values();

    private MarkRecord() {}

    /** Encodes the marks in as many records as needed. */
    static List<byte[]> write(List<StoredMark> marks) {
        List<byte[]> records = new ArrayList<>(1);
        int version = marks.stream().anyMatch(StoredMark::isStamped) ? WITH_STAMPS : VERSION;
        FieldWriter out = new FieldWriter().bits8(version);
        for (StoredMark mark : marks) {
            if (out.size() >= TARGET_BYTES) {
                records.add(out.toBytes());
                out = new FieldWriter().bits8(version);
            }
            DedupeKey.Kind kind = mark.key().kind();
            out.number(mark.queue())
                    .bits64(mark.until())
                    .bits8(kind.ordinal())
                    .bits64(mark.id().high())
                    .bits64(mark.id().low());
            if (mark.key() instanceof DedupeKey.Stamped stamped) {
                DeliveryStamp stamp = stamped.stamp();
                out.bits64(stamp.source())
                        .bits64(stamp.number())
                        .number(stamp.number() - stamp.settled())
                        .number(stamp.openFrom())
                        .number(stamp.openTo());
            } else if (kind != DedupeKey.Kind.MESSAGE_ID) {
                out.text(mark.key().text());
            }
        }
        records.add(out.toBytes());
        return records;
    }

    static List<StoredMark> read(ByteBuffer record) {
        FieldReader in = new FieldReader(record);
        int version = in.bits8();
        if (version != VERSION) {
            FieldReader.checkVersion("mark", version, WITH_STAMPS);
        }
        List<StoredMark> marks = new ArrayList<>();
        while (in.hasMore()) {
            int queue = (int) in.number();
            long until = in.bits64();
            DedupeKey.Kind kind = KINDS[in.bits8()];
            Ulid id = new Ulid(in.bits64(), in.bits64());
            DedupeKey key =
                    switch (kind) {
                        case MESSAGE_ID -> new DedupeKey.MessageId(id);
                        case STAMPED -> new DedupeKey.Stamped(stamp(in), id);
                        default -> DedupeKey.of(kind, in.text());
                    };
            marks.add(new StoredMark(queue, key, id, until));
        }
        return marks;
    }

    private static DeliveryStamp stamp(FieldReader in) {
        long source = in.bits64();
        long number = in.bits64();
        return new DeliveryStamp(source, number, number - in.number(), in.number(), in.number());
    }
}
