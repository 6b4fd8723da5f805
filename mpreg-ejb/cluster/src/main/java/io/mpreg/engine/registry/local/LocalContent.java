package io.mpreg.engine.registry.local;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.NodeRecord;
import io.mpreg.engine.registry.state.SeatRecord;
import io.mpreg.engine.registry.state.Tombstones;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The knowledge of a node: the registry's content, and on top of it the provisional definitions and
 * deletions.
 *
 * <p><b>Threads.</b> Changed under the copy's lock; any thread may look up.
 */
final class LocalContent {
    final Definitions agreed;
    final Map<DefinitionKey, Provisional> provisional = new ConcurrentHashMap<>();
    final Tombstones deleted = new Tombstones();

    LocalContent(Definitions agreed) {
        this.agreed = agreed;
    }

    boolean isDeleted(long id) {
        return agreed.isDeleted(id) || deleted.contains(id);
    }

    Optional<Definition> find(DefinitionKey key) {
        return Optional.ofNullable(provisional.get(key))
                .flatMap(one -> living(one.definition()))
                .or(() -> findAgreed(key));
    }

    Optional<Definition> findAgreed(DefinitionKey key) {
        return Optional.ofNullable(agreed.find(key)).flatMap(this::living);
    }

    /** Returns a definition without its deleted ids; empty if it has no other. */
    Optional<Definition> living(Definition definition) {
        List<Long> ids = definition.ids().stream().filter(id -> !isDeleted(id)).toList();
        return ids.size() == definition.ids().size()
                ? Optional.of(definition)
                : Optional.of(new Definition(ids, definition.version(), definition.value()))
                        .filter(any -> !ids.isEmpty());
    }

    Set<DefinitionKey> keys() {
        Set<DefinitionKey> all = new LinkedHashSet<>(agreed.keys());
        all.addAll(provisional.keySet());
        return all;
    }

    /** Applies a change, and returns the keys that it may have affected. */
    Set<DefinitionKey> apply(RegistryRecord record) {
        Set<DefinitionKey> touched = new LinkedHashSet<>(record.provisional().keySet());
        record.agreed()
                .ifPresent(
                        delta -> {
                            agreed.apply(delta);
                            touched.addAll(delta.entries().keySet());
                        });
        // An id that was imported is among the registry's by now, so no lookup sees it alive.
        deleted.addAll(record.deleted());
        deleted.removeAll(record.imported());
        record.deleted().forEach(id -> agreed.keyOf(id).ifPresent(touched::add));
        record.provisional()
                .forEach((key, next) -> provisional.compute(key, (same, old) -> next.orElse(null)));
        if (record.agreed().filter(delta -> !delta.deleted().isEmpty()).isPresent()) {
            touched.addAll(provisional.keySet());
        }
        return touched;
    }

    /**
     * Returns the content with another of the registry.
     *
     * @param imports true if the present definitions may not be part of it, and so become
     *     provisional
     */
    LocalContent on(Definitions next, boolean imports) {
        LocalContent result = new LocalContent(next);
        if (imports) {
            Delta present = agreed.whole();
            result.deleted.addAll(
                    present.deleted().stream().filter(id -> !next.isDeleted(id)).toList());
            present.entries()
                    .forEach(
                            (key, one) -> {
                                if (one.isPresent()
                                        && !key.kind().equals(NodeRecord.KIND)
                                        && !key.equals(SeatRecord.KEY)) {
                                    result.provisional.put(key, Provisional.of(0, one.get()));
                                }
                            });
        }
        result.deleted.addAll(deleted.all());
        provisional.forEach(
                (key, one) ->
                        result.provisional.put(
                                key, imports ? new Provisional(0, one.definition()) : one));
        return result;
    }

    RegistryRecord whole(long lapsedAt) {
        Map<DefinitionKey, Optional<Provisional>> all = new LinkedHashMap<>();
        provisional.forEach((key, one) -> all.put(key, Optional.of(one)));
        return new RegistryRecord(
                agreed.lineage().map(any -> agreed.whole()),
                all,
                deleted.all(),
                List.of(),
                lapsedAt);
    }

    /** Returns the approximate heap size. A provisional definition counts without its value. */
    long heapBytes() {
        return agreed.heapBytes() + (long) provisional.size() * Definitions.ENTRY_BYTES;
    }
}
