package io.mpreg.engine.registry.state;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.Map;

/**
 * The changes that a node asks for. The deletions take effect first.
 *
 * @param deleted the ids to delete; a definition is gone when all its ids are
 * @param writes the new definitions. Each takes effect only if the present one has its version,
 *     which is 0 for none. A write without ids removes an untracked definition. The writes of
 *     untracked definitions take effect together or not at all.
 */
public record Proposal(List<Long> deleted, Map<DefinitionKey, Definition> writes) {
    /** The proposal that changes nothing, and only waits until earlier changes bind all nodes. */
    public static final Proposal BARRIER = new Proposal(List.of(), Map.of());

    public boolean isEmpty() {
        return deleted.isEmpty() && writes.isEmpty();
    }

    /** Returns the bytes that it takes in the log. */
    public int size() {
        return BinaryWriter.record(this::write).length;
    }

    public void write(BinaryWriter out) {
        RegistryCodec.putIds(out, deleted);
        RegistryCodec.putMap(out, writes, RegistryCodec::put);
    }

    public static Proposal read(BinaryReader in) {
        return new Proposal(
                RegistryCodec.ids(in), RegistryCodec.map(in, RegistryCodec::definition));
    }

    /**
     * The answer of the leader.
     *
     * @param index an index that has the proposal's effects, and binds all nodes
     * @param refused the writes that another change has preceded
     */
    public record Outcome(long index, List<DefinitionKey> refused) {}
}
