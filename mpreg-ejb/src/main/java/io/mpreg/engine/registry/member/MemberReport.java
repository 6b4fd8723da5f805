package io.mpreg.engine.registry.member;

import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.registry.state.RegistryCodec;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Optional;

/**
 * A member's part in the registry, as its catalog shows it.
 *
 * @param lineage the registry of its copy
 * @param index the index of its copy while it has no leader, else 0
 * @param importing true while it has definitions that the registry lacks
 * @param mayFound true if it has found enough of the nodes that it expects
 * @param objects true if no registry may be founded until it has found all of them
 */
record MemberReport(
        Optional<Lineage> lineage,
        long index,
        boolean importing,
        boolean mayFound,
        boolean objects) {
    byte[] toBytes() {
        return BinaryWriter.record(
                out -> {
                    RegistryCodec.putOptional(out, lineage, Lineage::write);
                    out.number(index)
                            .octet(importing ? 1 : 0)
                            .octet(mayFound ? 1 : 0)
                            .octet(objects ? 1 : 0);
                });
    }

    static MemberReport of(byte[] bytes) {
        BinaryReader in = BinaryReader.record(bytes);
        return new MemberReport(
                RegistryCodec.optional(in, Lineage::read),
                in.number(),
                in.octet() != 0,
                in.octet() != 0,
                in.octet() != 0);
    }
}
