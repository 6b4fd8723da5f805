package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.cache.store.EntryAttributes;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A new lifetime of the entry of one write. It is no write itself, so it cannot displace one.
 *
 * @param owner the writer of the entry
 * @param sequence the number of that write
 * @param time the hybrid clock of the node that gave the lifetime; the latest counts
 * @param ending the attributes, of which only the deadline counts
 * @param content the entry, if it was about to expire and so may be gone on other nodes
 */
public record Touch(
        String key,
        String owner,
        long sequence,
        long time,
        EntryAttributes ending,
        @Nullable WriteContent content) {

    /** Returns whether this is a lifetime of a write. */
    public boolean isOf(WriteStamp stamp) {
        return sequence == stamp.sequence() && owner.equals(stamp.owner());
    }

    public Touch withoutContent() {
        return content == null ? this : new Touch(key, owner, sequence, time, ending, null);
    }

    void write(BinaryWriter out, long now) {
        WriteRecordCodec.writeKey(out, key)
                .text(owner)
                .number(sequence)
                .fixed(time)
                .flag(ending.expires());
        if (ending.expires()) {
            out.number(ending.lifeAt(now)).fixed(ending.lifetime());
        }
        out.flag(content != null);
        if (content != null) {
            WriteRecordCodec.write(out, content, now);
        }
    }

    static Touch read(BinaryReader in, long now) {
        return new Touch(
                WriteRecordCodec.key(in),
                in.text(),
                in.number(),
                in.fixed(),
                in.flag()
                        ? new EntryAttributes(
                                Set.of(),
                                Set.of(),
                                Duration.ZERO,
                                EntryAttributes.BY_SIZE,
                                0,
                                true,
                                now + in.number(),
                                in.fixed())
                        : EntryAttributes.PLAIN,
                in.flag() ? WriteRecordCodec.content(in, now) : null);
    }
}
