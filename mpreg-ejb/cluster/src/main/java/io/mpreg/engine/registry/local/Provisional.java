package io.mpreg.engine.registry.local;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.state.RegistryCodec;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;

/**
 * A definition that this node has and the registry has not.
 *
 * @param base the version of the registry's definition that it replaces; 0 for none, or if that was
 *     another registry's
 */
public record Provisional(long base, Definition definition) {
    /** Returns a provisional definition with the ids and the value of another one. */
    static Provisional of(long base, Definition source) {
        return new Provisional(base, new Definition(source.ids(), 0, source.value()));
    }

    void write(BinaryWriter out) {
        RegistryCodec.put(definition, out.number(base));
    }

    static Provisional read(BinaryReader in) {
        return new Provisional(in.number(), RegistryCodec.definition(in));
    }
}
