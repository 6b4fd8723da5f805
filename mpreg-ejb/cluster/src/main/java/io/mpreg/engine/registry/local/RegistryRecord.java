package io.mpreg.engine.registry.local;

import io.mpreg.api.NodeInfo;
import io.mpreg.engine.consensus.spi.UnknownFormat;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.RegistryCodec;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One change of a node's copy, as its journal holds it.
 *
 * @param agreed the changes of the registry
 * @param provisional the provisional definitions that have changed; empty ones are gone
 * @param deleted the ids that are deleted provisionally
 * @param imported the ids whose deletion the registry has now
 * @param lapsedAt the time since which the node may have missed changes; 0 for none
 */
record RegistryRecord(
        Optional<Delta> agreed,
        Map<DefinitionKey, Optional<Provisional>> provisional,
        List<Long> deleted,
        List<Long> imported,
        long lapsedAt) {
    private static final int VERSION = 1;

    byte[] toBytes(NodeInfo owner) {
        return BinaryWriter.record(
                out -> {
                    out.octet(VERSION).text(owner.cluster()).text(owner.node());
                    RegistryCodec.putOptional(out, agreed, Delta::write);
                    RegistryCodec.putMap(
                            out,
                            provisional,
                            (one, to) -> RegistryCodec.putOptional(to, one, Provisional::write));
                    RegistryCodec.putIds(out, deleted);
                    RegistryCodec.putIds(out, imported);
                    out.number(lapsedAt);
                });
    }

    /** Decodes a record, and reports the cluster and the node that wrote it. */
    static RegistryRecord of(byte[] bytes, BiConsumer<String, String> owner) {
        BinaryReader in = BinaryReader.record(bytes);
        int version = in.octet();
        if (version != VERSION) {
            throw UnknownFormat.of("registry version", version);
        }
        owner.accept(in.text(), in.text());
        return new RegistryRecord(
                RegistryCodec.optional(in, Delta::read),
                RegistryCodec.map(in, from -> RegistryCodec.optional(from, Provisional::read)),
                RegistryCodec.ids(in),
                RegistryCodec.ids(in),
                in.number());
    }
}
