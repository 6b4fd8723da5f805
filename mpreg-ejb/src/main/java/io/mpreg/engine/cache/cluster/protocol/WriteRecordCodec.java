package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.time.VectorClock;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Binary encoding of write records and vector clocks. */
public final class WriteRecordCodec {

    private WriteRecordCodec() {}

    public static void write(DataOutputStream out, VectorClock clock) throws IOException {
        out.writeInt(clock.counts().size());
        for (Map.Entry<String, Long> count : clock.counts().entrySet()) {
            out.writeUTF(count.getKey());
            out.writeLong(count.getValue());
        }
    }

    public static VectorClock clock(DataInputStream in) throws IOException {
        int size = in.readInt();
        Map<String, Long> counts = new HashMap<>();
        for (int i = 0; i < size; i++) {
            counts.put(in.readUTF(), in.readLong());
        }
        return new VectorClock(counts);
    }

    static void write(DataOutputStream out, WriteRecord record, long now) throws IOException {
        out.writeUTF(record.key());
        out.writeByte(record.state().ordinal());
        WriteStamp stamp = record.stamp();
        out.writeUTF(stamp.owner());
        out.writeLong(stamp.sequence());
        write(out, stamp.clock());
        out.writeLong(stamp.time());
        out.writeDouble(stamp.quality());
        out.writeBoolean(stamp.agreed());
        out.writeLong(stamp.provisional());
        WriteContent content = record.content();
        if (content != null) {
            write(out, content, now);
        }
    }

    public static void write(DataOutputStream out, WriteContent content, long now)
            throws IOException {
        out.writeUTF(content.value().contentType());
        out.writeInt(content.value().size());
        out.write(content.value().bytes());
        write(out, content.attributes(), now);
    }

    public static void write(DataOutputStream out, List<WriteRecord> records, long now)
            throws IOException {
        out.writeInt(records.size());
        for (WriteRecord record : records) {
            write(out, record, now);
        }
    }

    static WriteRecord record(DataInputStream in, long now) throws IOException {
        String key = in.readUTF();
        WriteRecord.State state = constant(in, WriteRecord.State.values());
        WriteStamp stamp =
                new WriteStamp(
                        in.readUTF(),
                        in.readLong(),
                        clock(in),
                        in.readLong(),
                        in.readDouble(),
                        in.readBoolean(),
                        in.readLong());
        return state == WriteRecord.State.LIVE
                ? WriteRecord.live(key, stamp, content(in, now))
                : new WriteRecord(key, stamp, state, null);
    }

    public static List<WriteRecord> records(DataInputStream in, long now) throws IOException {
        int count = in.readInt();
        List<WriteRecord> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            records.add(record(in, now));
        }
        return records;
    }

    static <E> E constant(DataInputStream in, E[] values) throws IOException {
        int ordinal = in.readUnsignedByte();
        if (ordinal >= values.length) {
            throw new IOException(
                    "ordinal " + ordinal + " exceeds " + values.length + " constants");
        }
        return values[ordinal];
    }

    private static void write(DataOutputStream out, EntryAttributes attributes, long now)
            throws IOException {
        out.writeInt(attributes.tags().size());
        for (String tag : attributes.tags()) {
            out.writeUTF(tag);
        }
        out.writeInt(attributes.inputs().size());
        for (KeyRef input : attributes.inputs()) {
            out.writeUTF(input.region());
            out.writeUTF(input.key());
        }
        out.writeLong(EntryAttributes.nanos(attributes.cost()));
        out.writeInt(attributes.weight());
        out.writeDouble(attributes.quality());
        out.writeBoolean(attributes.expires());
        if (attributes.expires()) {
            out.writeLong(attributes.lifeAt(now));
        }
    }

    public static WriteContent content(DataInputStream in, long now) throws IOException {
        String type = in.readUTF();
        int size = in.readInt();
        if (size < 0 || size > in.available()) {
            throw new IOException("a value of " + size + " bytes is truncated");
        }
        Payload value = new Payload(type, in.readNBytes(size));
        Set<String> tags = new HashSet<>();
        for (int i = in.readInt(); i > 0; i--) {
            tags.add(in.readUTF());
        }
        Set<KeyRef> inputs = new HashSet<>();
        for (int i = in.readInt(); i > 0; i--) {
            inputs.add(new KeyRef(in.readUTF(), in.readUTF()));
        }
        Duration cost = Duration.ofNanos(in.readLong());
        int weight = in.readInt();
        double quality = in.readDouble();
        boolean ends = in.readBoolean();
        long deadline = ends ? now + in.readLong() : 0;
        return new WriteContent(
                value,
                new EntryAttributes(
                        Set.copyOf(tags),
                        Set.copyOf(inputs),
                        cost,
                        weight,
                        quality,
                        ends,
                        deadline));
    }
}
