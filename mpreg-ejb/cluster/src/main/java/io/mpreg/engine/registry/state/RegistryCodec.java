package io.mpreg.engine.registry.state;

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
        out.list(ids, (id, to) -> to.number(id));
    }

    public static List<Long> ids(BinaryReader in) {
        return in.list(BinaryReader::number);
    }

    public static void put(Definition definition, BinaryWriter out) {
        putIds(out, definition.ids());
        out.number(definition.version()).sized(definition.value());
    }

    public static Definition definition(BinaryReader in) {
        return new Definition(ids(in), in.number(), in.sized());
    }

    public static <T> void putOptional(
            BinaryWriter out, Optional<T> value, BiConsumer<T, BinaryWriter> writer) {
        out.list(value.stream().toList(), writer);
    }

    public static <T> Optional<T> optional(BinaryReader in, Function<BinaryReader, T> reader) {
        return in.list(reader).stream().findFirst();
    }

    public static <T> void putMap(
            BinaryWriter out, Map<DefinitionKey, T> map, BiConsumer<T, BinaryWriter> writer) {
        out.list(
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
