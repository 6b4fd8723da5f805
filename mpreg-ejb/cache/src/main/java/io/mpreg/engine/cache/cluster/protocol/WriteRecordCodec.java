package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.Payload;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.engine.time.VectorClock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.Utf8;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Binary encoding of write records and their parts. Deadlines are sent as remaining time, because
 * the monotonic clocks of two nodes cannot be compared.
 */
public final class WriteRecordCodec {
    private static final List<WriteRecord.State> STATES = List.of(WriteRecord.State.values());

    private WriteRecordCodec() {}

    /** Writes a key, tag or pattern. It may hold half a surrogate pair, which only JSON keeps. */
    public static BinaryWriter writeKey(BinaryWriter out, String key) {
        return Utf8.hasLoneSurrogate(key)
                ? out.flag(true).sized(Json.write(key))
                : out.flag(false).text(key);
    }

    public static String key(BinaryReader in) {
        return in.flag() ? String.valueOf(Json.parse(in.sized())) : in.text();
    }

    public static BinaryWriter write(BinaryWriter out, KeyRef id) {
        return writeKey(out.text(id.region()), id.key());
    }

    public static KeyRef keyRef(BinaryReader in) {
        return new KeyRef(in.text(), key(in));
    }

    public static BinaryWriter write(BinaryWriter out, VectorClock clock) {
        return out.list(
                clock.counts().entrySet(),
                (count, to) -> to.text(count.getKey()).number(count.getValue()));
    }

    public static VectorClock clock(BinaryReader in) {
        Map<String, Long> counts = new HashMap<>();
        for (long left = in.number(); left > 0; left--) {
            counts.put(in.text(), in.number());
        }
        return new VectorClock(counts);
    }

    public static void write(BinaryWriter out, List<WriteRecord> records, long now) {
        out.list(records, (record, to) -> write(to, record, now));
    }

    public static List<WriteRecord> records(BinaryReader in, long now) {
        return in.list(from -> record(from, now));
    }

    static void write(BinaryWriter out, WriteRecord record, long now) {
        WriteStamp stamp = record.stamp();
        writeKey(out, record.key()).text(stamp.owner()).number(stamp.sequence());
        write(out, stamp.clock())
                .fixed(stamp.time())
                .fixed(Double.doubleToLongBits(stamp.quality()))
                .flag(stamp.agreed())
                .fixed(stamp.provisional())
                .octet(record.state().ordinal());
        if (record.content() != null) {
            write(out, record.content(), now);
        }
    }

    static WriteRecord record(BinaryReader in, long now) {
        String key = key(in);
        WriteStamp stamp =
                new WriteStamp(
                        in.text(),
                        in.number(),
                        clock(in),
                        in.fixed(),
                        Double.longBitsToDouble(in.fixed()),
                        in.flag(),
                        in.fixed());
        WriteRecord.State state = STATES.get(in.octet());
        return new WriteRecord(
                key, stamp, state, state == WriteRecord.State.LIVE ? content(in, now) : null);
    }

    public static void write(BinaryWriter out, WriteContent content, long now) {
        EntryAttributes attributes = content.attributes();
        out.text(content.value().contentType())
                .sized(content.value().bytes())
                .flag(attributes.expires())
                .list(attributes.sentTags(), (tag, to) -> writeKey(to, tag))
                .list(attributes.inputs(), (input, to) -> write(to, input))
                .number(EntryAttributes.nanos(attributes.cost()))
                .number(Integer.toUnsignedLong(attributes.weight()))
                .fixed(Double.doubleToLongBits(attributes.quality()));
        if (attributes.expires()) {
            out.number(attributes.lifeAt(now)).fixed(attributes.lifetime());
        }
    }

    public static WriteContent content(BinaryReader in, long now) {
        Payload value = new Payload(in.text(), in.sized());
        boolean expires = in.flag();
        return new WriteContent(
                value,
                new EntryAttributes(
                        Set.copyOf(in.list(WriteRecordCodec::key)),
                        Set.copyOf(in.list(WriteRecordCodec::keyRef)),
                        Duration.ofNanos(in.number()),
                        (int) in.number(),
                        Double.longBitsToDouble(in.fixed()),
                        expires,
                        expires ? now + in.number() : 0,
                        expires ? in.fixed() : 0));
    }
}
