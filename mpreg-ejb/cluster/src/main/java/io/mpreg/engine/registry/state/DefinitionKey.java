package io.mpreg.engine.registry.state;

import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Collection;
import java.util.List;

/** The name of a definition among all kinds. */
public record DefinitionKey(String kind, String key) {
    public void write(BinaryWriter out) {
        out.text(kind).text(key);
    }

    public static DefinitionKey read(BinaryReader in) {
        return new DefinitionKey(in.text().intern(), in.text());
    }

    /** Returns those of some keys that are of a kind, sorted. */
    public static List<String> ofKind(DefinitionKind kind, Collection<DefinitionKey> all) {
        return all.stream()
                .filter(one -> one.kind.equals(kind.name()))
                .map(DefinitionKey::key)
                .sorted()
                .toList();
    }
}
