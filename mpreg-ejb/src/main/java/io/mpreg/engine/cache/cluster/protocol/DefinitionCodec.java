package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.region.RegionDefinition;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Binary encoding of the definitions of regions. */
final class DefinitionCodec {
    private static final long ABSENT = -1;

    private DefinitionCodec() {}

    static void write(DataOutputStream out, List<DatedDefinition> all) throws IOException {
        out.writeInt(all.size());
        for (DatedDefinition dated : all) {
            RegionDefinition definition = dated.definition();
            out.writeUTF(definition.name());
            write(out, definition.spec());
            out.writeUTF(definition.owner());
            out.writeBoolean(definition.configured());
            out.writeLong(dated.time());
            out.writeUTF(dated.node());
        }
    }

    private static void write(DataOutputStream out, RegionSpec spec) throws IOException {
        out.writeByte(spec.mode().ordinal());
        out.writeByte(spec.policy().ordinal());
        out.writeLong(spec.maxEntries().orElse(ABSENT));
        out.writeLong(spec.maxBytes().orElse(ABSENT));
        write(out, spec.timeToLive());
        write(out, spec.maxIdle());
        out.writeByte(spec.conflict().ordinal());
        write(out, spec.refreshAfter());
    }

    private static void write(DataOutputStream out, Optional<Duration> duration)
            throws IOException {
        out.writeBoolean(duration.isPresent());
        if (duration.isPresent()) {
            out.writeLong(duration.get().toSeconds());
            out.writeInt(duration.get().toNanosPart());
        }
    }

    static List<DatedDefinition> read(DataInputStream in) throws IOException {
        List<DatedDefinition> all = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            RegionDefinition definition =
                    new RegionDefinition(in.readUTF(), spec(in), in.readUTF(), in.readBoolean());
            all.add(new DatedDefinition(definition, in.readLong(), in.readUTF()));
        }
        return all;
    }

    private static RegionSpec spec(DataInputStream in) throws IOException {
        return new RegionSpec(
                WriteRecordCodec.constant(in, RegionSpec.Mode.values()),
                WriteRecordCodec.constant(in, RegionSpec.Policy.values()),
                limit(in),
                limit(in),
                duration(in),
                duration(in),
                WriteRecordCodec.constant(in, RegionSpec.Conflict.values()),
                duration(in),
                EnumSet.allOf(RegionSpec.Choice.class));
    }

    private static OptionalLong limit(DataInputStream in) throws IOException {
        long limit = in.readLong();
        return limit == ABSENT ? OptionalLong.empty() : OptionalLong.of(limit);
    }

    private static Optional<Duration> duration(DataInputStream in) throws IOException {
        return in.readBoolean()
                ? Optional.of(Duration.ofSeconds(in.readLong(), in.readInt()))
                : Optional.empty();
    }
}
