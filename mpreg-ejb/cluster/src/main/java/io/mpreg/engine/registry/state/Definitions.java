package io.mpreg.engine.registry.state;

import io.mpreg.engine.registry.spi.Definition;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The content of a registry at one index. It depends on nothing but the proposals.
 *
 * <p><b>Threads.</b> One thread at a time changes it and takes its whole content; any thread may
 * look up.
 */
public final class Definitions {
    /** The approximate heap size of a definition without its value. */
    public static final int ENTRY_BYTES = 256;

    private final Optional<Lineage> lineage;
    private final Map<DefinitionKey, Definition> entries = new ConcurrentHashMap<>();
    private final Map<Long, DefinitionKey> byId = new HashMap<>();
    private final Tombstones tombstones = new Tombstones();
    private volatile Map<String, NodeRecord> nodes = Map.of();
    private volatile long index;
    private long bytes;

    /** Creates the content of a node that knows no registry. */
    public Definitions() {
        lineage = Optional.empty();
    }

    /** Creates the content that a delta has as a whole. */
    public Definitions(Delta whole) {
        lineage = whole.whole();
        apply(whole);
    }

    public Optional<Lineage> lineage() {
        return lineage;
    }

    /** Returns the log index of the last change. */
    public long index() {
        return index;
    }

    public @Nullable Definition find(DefinitionKey key) {
        return entries.get(key);
    }

    public Set<DefinitionKey> keys() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    /** Returns the key of the definition with an id; only for the changing thread. */
    public Optional<DefinitionKey> keyOf(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    public boolean isDeleted(long id) {
        return tombstones.contains(id);
    }

    /** Returns the nodes that the cluster knows, sorted by id. */
    public Map<String, NodeRecord> nodes() {
        return nodes;
    }

    /** Returns a node's record, or {@link NodeRecord#NONE}. */
    public NodeRecord node(String name) {
        return nodes.getOrDefault(name, NodeRecord.NONE);
    }

    /** Returns the nodes that vote, sorted. */
    public List<String> voters() {
        return nodes.keySet().stream().filter(node -> node(node).voter()).toList();
    }

    public long heapBytes() {
        return bytes + (long) tombstones.size() * Tombstones.BYTES;
    }

    public Delta whole() {
        Map<DefinitionKey, Optional<Definition>> all = new LinkedHashMap<>();
        entries.forEach((key, one) -> all.put(key, Optional.of(one)));
        return new Delta(lineage, index, all, tombstones.all());
    }

    /**
     * Returns whether a delta of the same incarnation cannot follow this content. A version is the
     * index of a write, so a definition whose version this content has reached must be here too.
     */
    public boolean contradicts(Delta later) {
        return later.index() < index
                || later.entries().entrySet().stream()
                        .anyMatch(
                                entry ->
                                        entry.getValue()
                                                .filter(
                                                        one ->
                                                                one.version() <= index
                                                                        && !has(
                                                                                entry.getKey(),
                                                                                one))
                                                .isPresent());
    }

    private boolean has(DefinitionKey key, Definition other) {
        Definition mine = find(key);
        return mine != null && mine.version() == other.version() && mine.saysTheSame(other);
    }

    /** Applies the changes that the leader has made. */
    public void apply(Delta delta) {
        tombstones.addAll(delta.deleted());
        delta.entries().forEach((key, next) -> set(key, next.orElse(null)));
        index = delta.index();
    }

    /**
     * Carries out a proposal of the log entry with an index, and returns its effects.
     *
     * @param refused receives the writes whose condition fails
     */
    public Delta execute(long at, Proposal proposal, Consumer<DefinitionKey> refused) {
        Map<DefinitionKey, Optional<Definition>> changes = new LinkedHashMap<>();
        BiConsumer<DefinitionKey, @Nullable Definition> change =
                (key, next) -> {
                    set(key, next);
                    changes.put(key, Optional.ofNullable(next));
                };
        List<Long> deleted = proposal.deleted().stream().filter(id -> !isDeleted(id)).toList();
        tombstones.addAll(deleted);
        deleted.forEach(
                id ->
                        keyOf(id)
                                .ifPresent(
                                        key ->
                                                change.accept(
                                                        key,
                                                        living(
                                                                Objects.requireNonNull(find(key)),
                                                                at))));
        boolean together =
                proposal.writes().entrySet().stream()
                        .allMatch(
                                write ->
                                        !isUntracked(write.getValue())
                                                || isDue(write.getKey(), write.getValue()));
        proposal.writes()
                .forEach(
                        (key, wanted) -> {
                            Definition next = living(wanted, at);
                            if (isUntracked(wanted)
                                    ? !together
                                    : next == null || !isDue(key, wanted)) {
                                refused.accept(key);
                            } else {
                                change.accept(key, next);
                            }
                        });
        Delta delta = new Delta(Optional.empty(), at, changes, deleted);
        index = delta.isEmpty() ? index : at;
        return delta;
    }

    private static boolean isUntracked(Definition write) {
        return write.isUntracked() || write.ids().isEmpty();
    }

    /** Returns whether the definition that a write has read is still present. */
    private boolean isDue(DefinitionKey key, Definition write) {
        Definition present = find(key);
        return write.version() == (present == null ? 0 : present.version());
    }

    /** Returns a definition without its deleted ids; null if it has no other. */
    private @Nullable Definition living(Definition definition, long version) {
        List<Long> ids = definition.ids().stream().filter(id -> !isDeleted(id)).toList();
        return ids.isEmpty() ? null : new Definition(ids, version, definition.value());
    }

    private void set(DefinitionKey key, @Nullable Definition next) {
        Definition before = next == null ? entries.remove(key) : entries.put(key, next);
        if (before != null) {
            before.ids().forEach(byId::remove);
            bytes -= ENTRY_BYTES + before.value().length;
        }
        if (next != null) {
            next.ids().forEach(id -> byId.put(id, key));
            bytes += ENTRY_BYTES + next.value().length;
        }
        if (key.kind().equals(NodeRecord.KIND)) {
            Map<String, NodeRecord> all = new TreeMap<>(nodes);
            all.compute(
                    key.key(), (node, old) -> next == null ? null : NodeRecord.of(next.value()));
            nodes = Collections.unmodifiableMap(all);
        }
    }
}
