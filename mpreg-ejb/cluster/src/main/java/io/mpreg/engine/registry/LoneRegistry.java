package io.mpreg.engine.registry;

import io.mpreg.api.NodeInfo;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.spi.ReplicaDisk;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.registry.local.LocalRegistry;
import io.mpreg.engine.registry.local.RegistryDisk;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.registry.state.DefinitionKey;
import io.mpreg.engine.time.UlidSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The registry of a node without a cluster: its own journal is the whole truth. If the node joins a
 * cluster later, its definitions are imported.
 *
 * <p><b>Threads.</b> Thread-safe. A change is complete when its call returns.
 */
public final class LoneRegistry implements Registry, AutoCloseable {
    private final Optional<RegistryDisk> disk;
    private final LocalRegistry copy;
    private final UlidSource ulids;
    private final Member self;
    private final List<Runnable> ends = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /**
     * Reads the node's definitions.
     *
     * @param journal closed with the registry; empty if nothing is to be stored
     */
    public LoneRegistry(
            NodeInfo node, Optional<ReplicaDisk> journal, UlidSource ulids, MemoryBudget memory) {
        this.disk = journal.map(RegistryDisk::new);
        this.ulids = ulids;
        this.self = new Member(node.node(), 0);
        try {
            copy = new LocalRegistry(node, disk, false, memory.account("registry"));
            copy.detach();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public void watch(DefinitionKind kind, Consumer<String> listener) {
        copy.watch(kind, listener);
    }

    @Override
    public Optional<Definition> find(DefinitionKind kind, String key) {
        return copy.find(new DefinitionKey(kind.name(), key));
    }

    @Override
    public boolean isDeleted(long id) {
        return copy.isDeleted(id);
    }

    @Override
    public CompletableFuture<Update> update(DefinitionKind kind, String key, Edit edit) {
        return CompletableFuture.supplyAsync(
                () ->
                        copy.edit(
                                new DefinitionKey(kind.name(), key),
                                Definition.idOf(ulids.next()),
                                edit),
                Runnable::run);
    }

    @Override
    public CompletableFuture<Update> maintain(DefinitionKind kind, String key, Edit edit) {
        return update(kind, key, edit);
    }

    @Override
    public void introduce(DefinitionKind kind, Map<String, Definition> found) {
        copy.introduce(kind, found);
    }

    @Override
    public boolean isFresh() {
        return true;
    }

    @Override
    public <T> T await(CompletableFuture<T> change) {
        return Futures.join(change);
    }

    @Override
    public void whileLeading(Function<Tenure, Runnable> service) {
        ends.add(service.apply(new LoneTenure()));
    }

    @Override
    public Optional<Member> decider() {
        return closed ? Optional.empty() : Optional.of(self);
    }

    @Override
    public String whyUndecided() {
        return "the node is stopping";
    }

    @Override
    public void close() {
        closed = true;
        ends.forEach(Runnable::run);
        disk.ifPresent(RegistryDisk::close);
    }

    /** The leadership that lasts as long as the node. */
    private final class LoneTenure implements Tenure {

        @Override
        public boolean isValid() {
            return !closed;
        }

        @Override
        public long incarnation() {
            return 0;
        }

        @Override
        public Optional<Definition> find(DefinitionKind kind, String key) {
            return LoneRegistry.this.find(kind, key);
        }

        @Override
        public List<String> keys(DefinitionKind kind) {
            return copy.keys(kind);
        }

        @Override
        public CompletableFuture<Boolean> commit(List<Write> writes) {
            return CompletableFuture.supplyAsync(() -> copy.commit(writes), Runnable::run);
        }
    }
}
