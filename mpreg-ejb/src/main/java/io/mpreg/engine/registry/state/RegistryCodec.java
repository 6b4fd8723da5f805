package io.mpreg.engine.registry.state;

import io.mpreg.engine.consensus.spi.ReplicaCodec;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The encoding of the fields that the registry's records and frames share. */
public final class RegistryCodec {
    private RegistryCodec() {}

    public static void putIds(BinaryWriter out, Collection<Long> ids) {
        ReplicaCodec.putList(out, ids, (id, to) -> to.number(id));
    }

    public static List<Long> ids(BinaryReader in) {
        return ReplicaCodec.list(in, BinaryReader::number);
    }

    public static void put(BinaryWriter out, Definition definition) {
        putIds(out, definition.ids());
        ReplicaCodec.putBytes(out.number(definition.version()), definition.value());
    }

    public static Definition definition(BinaryReader in) {
        return new Definition(ids(in), in.number(), ReplicaCodec.bytes(in));
    }

    public static <T> void putOptional(
            BinaryWriter out, Optional<T> value, BiConsumer<T, BinaryWriter> writer) {
        ReplicaCodec.putList(out, value.stream().toList(), writer);
    }

    public static <T> Optional<T> optional(BinaryReader in, Function<BinaryReader, T> reader) {
        return ReplicaCodec.list(in, reader).stream().findFirst();
    }

    public static <T> void putMap(
            BinaryWriter out, Map<DefinitionKey, T> map, BiConsumer<T, BinaryWriter> writer) {
        ReplicaCodec.putList(
                out,
                map.entrySet(),
                (entry, to) -> {
                    entry.getKey().write(to);
                    writer.accept(entry.getValue(), to);
                });
    }

    public static <T> Map<DefinitionKey, T> map(BinaryReader in, Function<BinaryReader, T> reader) {
        Map<DefinitionKey, T> map = new LinkedHashMap<>();
        for (long i = in.number(); i > 0; i--) {
            map.put(DefinitionKey.read(in), reader.apply(in));
        }
        return map;
    }
}
