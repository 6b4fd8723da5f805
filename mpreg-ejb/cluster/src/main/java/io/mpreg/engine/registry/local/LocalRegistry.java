package io.mpreg.engine.registry.local;

import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.registry.state.Definitions;
import io.mpreg.engine.registry.state.Delta;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * This node's copy of the registry, on its disk and in memory.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock. Changes write to the disk and call the
 * listeners under its lock.
 */
public final class LocalRegistry {
    private static final Logger LOG = System.getLogger(LocalRegistry.class.getName());

    private final NodeInfo owner;
    private final Optional<RegistryLog> log;
    private final MemoryAccount memory;
    private final Map<String, DefinitionKind> kinds = new ConcurrentHashMap<>();
    private final Map<String, Consumer<String>> listeners = new HashMap<>();
    private volatile LocalContent content;
    private volatile long lapsedAt;
    private volatile long storedIndex;
    private volatile boolean unstored;
    private boolean failing;
    private long booked;

    /**
     * Reads the copy.
     *
     * @param disk empty if nothing is to be stored
     * @param shared true in a cluster, where the copy of another node or cluster is refused
     */
    public LocalRegistry(
            NodeInfo owner, Optional<RegistryDisk> disk, boolean shared, MemoryAccount memory) {
        this.owner = owner;
        this.log = disk.map(RegistryLog::new);
        this.memory = memory;
        StoredRegistry stored = StoredRegistry.read(log, owner, shared);
        content = stored.content();
        lapsedAt = stored.lapsedAt();
        storedIndex = content.agreed.index();
        book();
        disk.ifPresent(one -> one.aroundSetAside(this::rewrite));
    }

    private synchronized String rewrite(Supplier<String> setAside) {
        log.ifPresent(RegistryLog::reset);
        unstored = true;
        String place = setAside.get();
        storeAgain();
        return place;
    }

    /** Returns the registry's content, as far as this node has it. */
    public Definitions agreed() {
        return content.agreed;
    }

    /** Returns the index of the last change that is on the disk. */
    public long storedIndex() {
        return storedIndex;
    }

    public long lapsedAt() {
        return lapsedAt;
    }

    public Optional<Definition> find(DefinitionKey key) {
        return content.find(key);
    }

    public boolean isDeleted(long id) {
        return content.isDeleted(id);
    }

    /** Works like {@link #isDeleted}, but waits for a change that is being applied. */
    public synchronized boolean isDeletedAfterChange(long id) {
        return content.isDeleted(id);
    }

    /** Returns the number of definitions and deletions that the registry does not have yet. */
    public int provisional() {
        return content.provisional.size() + content.deleted.size();
    }

    public synchronized void watch(DefinitionKind kind, Consumer<String> listener) {
        kinds.put(kind.name(), kind);
        listeners.merge(kind.name(), listener, Consumer::andThen);
        keys(kind).forEach(listener);
    }

    /**
     * Applies changes of the registry. If they are its whole content and lack changes that this
     * copy has, the copy is imported.
     */
    public synchronized void follow(Delta delta) {
        Definitions present = agreed();
        if (delta.whole().isPresent()) {
            Lineage next = delta.whole().get();
            replace(
                    content.on(
                            new Definitions(delta),
                            present.lineage()
                                    .filter(
                                            mine ->
                                                    !next.contains(
                                                            delta.index(), mine, present.index()))
                                    .isPresent()));
        } else if (!delta.isEmpty()) {
            applyAndStore(
                    new RegistryRecord(
                            Optional.of(delta), Map.of(), List.of(), List.of(), lapsedAt));
        }
    }

    /**
     * Leaves the registry: all definitions become provisional, and are imported into the next one.
     */
    public synchronized void detach() {
        if (agreed().lineage().isPresent()) {
            replace(content.on(new Definitions(), true));
        }
    }

    private void replace(LocalContent next) {
        LocalContent before = content;
        Set<DefinitionKey> keys = before.keys();
        keys.addAll(next.keys());
        keys.removeIf(key -> isSame(before.find(key), next.find(key)));
        content = next;
        storedIndex = 0;
        report(keys);
        unstored = true;
        storeAgain();
    }

    private static boolean isSame(Optional<Definition> one, Optional<Definition> other) {
        return one.map(Definition::version).equals(other.map(Definition::version))
                && (one.isEmpty() || one.get().saysTheSame(other.orElseThrow()));
    }

    /**
     * Changes a definition provisionally, and returns when that is on the disk.
     *
     * @param id the id of the definition if the edit creates it
     */
    public synchronized Registry.Update edit(DefinitionKey key, long id, Registry.Edit edit) {
        Optional<Definition> present = find(key);
        Optional<byte[]> wanted = edit.apply(Registry.Edit.checked(present));
        if (Arrays.equals(wanted.orElse(null), present.map(Definition::value).orElse(null))) {
            return new Registry.Update(present, false);
        }
        List<Long> ids = present.map(Definition::ids).orElse(List.of(id));
        RegistryRecord record =
                new RegistryRecord(
                        Optional.empty(),
                        Map.of(
                                key,
                                wanted.map(
                                        value ->
                                                new Provisional(
                                                        base(key), new Definition(ids, 0, value)))),
                        wanted.isEmpty() ? ids : List.of(),
                        List.of(),
                        lapsedAt);
        storeAndApply(record);
        return new Registry.Update(present, true);
    }

    /**
     * Makes the writes of a lone node's tenure, and returns when they are on the disk.
     *
     * @return false if a definition is not the one that was read; nothing is written then
     */
    public synchronized boolean commit(List<Tenure.Write> writes) {
        Map<DefinitionKey, Optional<Provisional>> changes = new LinkedHashMap<>();
        for (Tenure.Write write : writes) {
            DefinitionKey key = new DefinitionKey(write.kind().name(), write.key());
            if (!isSame(find(key), write.read())) {
                return false;
            }
            changes.put(
                    key,
                    write.value()
                            .map(
                                    value ->
                                            new Provisional(
                                                    0,
                                                    new Definition(
                                                            Definition.UNTRACKED, 0, value))));
        }
        storeAndApply(
                new RegistryRecord(Optional.empty(), changes, List.of(), List.of(), lapsedAt));
        return true;
    }

    /** Returns the keys of a kind. */
    public List<String> keys(DefinitionKind kind) {
        return DefinitionKey.ofKind(kind, content.keys());
    }

    private void storeAndApply(RegistryRecord record) {
        if (unstored || log.filter(RegistryLog::needsCheckpoint).isPresent()) {
            checkpoint();
        }
        // A record whose write has failed may still reach the disk; a checkpoint then supersedes
        // it.
        unstored = true;
        log.ifPresent(disk -> disk.append(record.toBytes(owner), false));
        unstored = false;
        report(content.apply(record));
    }

    private long base(DefinitionKey key) {
        Provisional earlier = content.provisional.get(key);
        return earlier != null
                ? earlier.base()
                : content.findAgreed(key).map(Definition::version).orElse(0L);
    }

    /**
     * Adds definitions from the node's own stores to the provisional ones, merged with those of
     * their keys.
     */
    public synchronized void introduce(DefinitionKind kind, Map<String, Definition> found) {
        Map<DefinitionKey, Optional<Provisional>> changes = new LinkedHashMap<>();
        found.forEach(
                (name, introduced) -> {
                    DefinitionKey key = new DefinitionKey(kind.name(), name);
                    new ProvisionalMerge(content, kinds)
                            .merged(key, introduced)
                            .map(next -> Provisional.of(base(key), next))
                            .ifPresent(next -> changes.put(key, Optional.of(next)));
                });
        if (!changes.isEmpty()) {
            applyAndStore(
                    new RegistryRecord(Optional.empty(), changes, List.of(), List.of(), lapsedAt));
        }
    }

    /** Returns the next part to import, whose proposal has about a size. Deletions go first. */
    public synchronized ImportStep nextImport(int bytes) {
        return new ProvisionalMerge(content, kinds).nextImport(bytes);
    }

    /**
     * Ends the provisional state of a part whose proposal this copy has, apart from the refused
     * writes.
     */
    public synchronized void imported(ImportStep step, List<DefinitionKey> refused) {
        Map<DefinitionKey, Optional<Provisional>> done = new LinkedHashMap<>();
        step.definitions()
                .forEach(
                        (key, one) -> {
                            if (one.equals(content.provisional.get(key))
                                    && !refused.contains(key)) {
                                done.put(key, Optional.empty());
                            }
                        });
        applyAndStore(
                new RegistryRecord(
                        Optional.empty(), done, List.of(), step.proposal().deleted(), lapsedAt));
    }

    /** Stores the time since which the node may have missed changes; 0 for none. */
    public synchronized void lapsedAt(long millis) {
        lapsedAt = millis;
        if (agreed().lineage().isPresent()) {
            applyAndStore(
                    new RegistryRecord(Optional.empty(), Map.of(), List.of(), List.of(), millis));
        }
    }

    /* The node goes on from memory while its disk fails. */
    private void applyAndStore(RegistryRecord record) {
        report(content.apply(record));
        tolerate(
                () -> {
                    if (unstored || log.filter(RegistryLog::needsCheckpoint).isPresent()) {
                        checkpoint();
                    } else {
                        log.ifPresent(disk -> disk.append(record.toBytes(owner), false));
                        storedIndex = agreed().index();
                    }
                });
    }

    /** Stores the copy if an earlier write has failed. */
    public synchronized void storeAgain() {
        if (unstored) {
            tolerate(this::checkpoint);
        }
    }

    private void checkpoint() {
        log.ifPresent(disk -> disk.append(content.whole(lapsedAt).toBytes(owner), true));
        storedIndex = agreed().index();
        unstored = false;
    }

    private void tolerate(Runnable write) {
        try {
            write.run();
            failing = false;
        } catch (MpregException e) {
            unstored = true;
            if (!failing) {
                LOG.log(
                        Logger.Level.WARNING,
                        "this node cannot store its copy of the registry, and keeps trying; free space on its disk, or replace the disk: {0}",
                        e.getMessage());
            }
            failing = true;
        }
    }

    private void report(Set<DefinitionKey> keys) {
        book();
        for (DefinitionKey key : keys) {
            try {
                listeners.getOrDefault(key.kind(), name -> {}).accept(key.key());
            } catch (RuntimeException e) {
                LOG.log(
                        Logger.Level.ERROR,
                        "MPREG-1500: the "
                                + key.kind()
                                + " '"
                                + LogText.of(key.key())
                                + "' cannot be used here",
                        LogText.of(e));
            }
        }
    }

    private void book() {
        memory.release(booked);
        booked = content.heapBytes();
        memory.add(booked);
    }
}
