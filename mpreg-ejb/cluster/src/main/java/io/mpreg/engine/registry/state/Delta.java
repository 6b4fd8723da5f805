package io.mpreg.engine.registry.state;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes that bring a registry's content to an index, or its whole content.
 *
 * @param whole the registry's lineage, if this is its whole content
 * @param entries the definitions that have changed; empty ones are gone
 * @param deleted the ids that are deleted, oldest first
 */
public record Delta(
        Optional<Lineage> whole,
        long index,
        Map<DefinitionKey, Optional<Definition>> entries,
        List<Long> deleted) {
    /** Returns the changes of consecutive deltas as one that ends at an index. */
    public static Delta of(List<Delta> all, long index) {
        Map<DefinitionKey, Optional<Definition>> entries = new LinkedHashMap<>();
        List<Long> deleted = new ArrayList<>();
        for (Delta one : all) {
            entries.putAll(one.entries);
            deleted.addAll(one.deleted);
        }
        return new Delta(Optional.empty(), index, entries, deleted);
    }

    public boolean isEmpty() {
        return whole.isEmpty() && entries.isEmpty() && deleted.isEmpty();
    }

    /**
     * Returns whether it has a change that must reach all nodes before it is answered, unlike a
     * tenure's.
     */
    public boolean isBinding() {
        return whole.isPresent()
                || !deleted.isEmpty()
                || entries.values().stream()
                        .flatMap(Optional::stream)
                        .anyMatch(one -> !one.isUntracked());
    }

    /** Returns the approximate heap size. */
    public long weight() {
        long bytes = Definitions.ENTRY_BYTES + (long) deleted.size() * Tombstones.BYTES;
        for (Map.Entry<DefinitionKey, Optional<Definition>> entry : entries.entrySet()) {
            bytes +=
                    Definitions.ENTRY_BYTES
                            + entry.getValue().map(one -> one.value().length).orElse(0);
        }
        return bytes;
    }

    public void write(BinaryWriter out) {
        RegistryCodec.putOptional(out, whole, Lineage::write);
        RegistryCodec.putMap(
                out.number(index),
                entries,
                (entry, to) -> RegistryCodec.putOptional(to, entry, RegistryCodec::put));
        RegistryCodec.putIds(out, deleted);
    }

    public static Delta read(BinaryReader in) {
        return new Delta(
                RegistryCodec.optional(in, Lineage::read),
                in.number(),
                RegistryCodec.map(
                        in, from -> RegistryCodec.optional(from, RegistryCodec::definition)),
                RegistryCodec.ids(in));
    }
}
