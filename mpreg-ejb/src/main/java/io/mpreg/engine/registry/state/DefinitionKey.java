package io.mpreg.engine.registry.state;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/** The name of a definition among all kinds. */
public record DefinitionKey(String kind, String key) {
    public void write(BinaryWriter out) {
        out.text(kind).text(key);
    }

    public static DefinitionKey read(BinaryReader in) {
        return new DefinitionKey(in.text().intern(), in.text());
    }
}
