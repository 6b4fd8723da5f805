package io.mpreg.engine.queue.definition;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.SharedRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues in this node's copy of the registry, decoded, by name and by home.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock, and listeners must not block.
 */
public final class QueueDefinitions {
    private static final int MOVES_AT_ONCE = 256;

    private final SharedRegistry registry;
    private final DefinitionKind kind;
    private final Map<String, KnownQueue> byName = new ConcurrentHashMap<>();
    private final Map<QueueHome, Set<String>> byHome = new ConcurrentHashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** A listener for changes of definitions. */
    @FunctionalInterface
    public interface Listener {
        /** Reports a change; {@code replicated} is true if the queue is or was replicated. */
        void changed(String name, boolean replicated);
    }

    /**
     * Follows the registry.
     *
     * @param defaults the settings of a queue that a send creates
     */
    public QueueDefinitions(SharedRegistry registry, QueueSettings defaults) {
        this.registry = registry;
        this.kind = new DefinitionKind("queue", new DefinitionMerge(defaults));
        registry.watch(kind, this::changed);
    }

    private void changed(String name) {
        KnownQueue next = inRegistry(name).orElse(null);
        KnownQueue before = next == null ? byName.remove(name) : byName.put(name, next);
        if (next != null) {
            byHome.computeIfAbsent(next.home(), home -> new ConcurrentSkipListSet<>()).add(name);
        }
        if (before != null && (next == null || !next.home().equals(before.home()))) {
            byHome.computeIfPresent(
                    before.home(),
                    (home, names) -> names.remove(name) && names.isEmpty() ? null : names);
        }
        boolean replicated =
                (before != null && before.home().replicated())
                        || (next != null && next.home().replicated());
        listeners.forEach(listener -> listener.changed(name, replicated));
    }

    public SharedRegistry registry() {
        return registry;
    }

    public void watch(Listener listener) {
        listeners.add(listener);
    }

    public @Nullable KnownQueue find(String name) {
        return byName.get(name);
    }

    /** Returns a queue's home as the registry has it, even before the listeners know. */
    public Optional<QueueHome> homeInRegistry(String name) {
        return inRegistry(name).map(KnownQueue::home);
    }

    /** Returns a queue as the registry has it, even before the listeners know. */
    public Optional<KnownQueue> inRegistry(String name) {
        return registry.find(kind, name)
                .map(
                        one ->
                                new KnownQueue(
                                        one.ids(),
                                        QueueDefinition.of(one.value()),
                                        one.isProvisional()));
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    public Collection<KnownQueue> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /** Returns the homes that have a queue. */
    public Set<QueueHome> homes() {
        return Collections.unmodifiableSet(byHome.keySet());
    }

    /** Returns the names of the queues at a home, sorted. */
    public List<String> at(QueueHome home) {
        return List.copyOf(byHome.getOrDefault(home, Set.of()));
    }

    /** Returns the queues at a home, in the order of their names. */
    public Stream<KnownQueue> queuesAt(QueueHome home) {
        return at(home).stream()
                .flatMap(name -> Stream.ofNullable(find(name)))
                .filter(queue -> queue.home().equals(home));
    }

    /** Defines a queue; the result is false if its name is taken. */
    public CompletableFuture<Boolean> create(QueueDefinition queue) {
        return registry.update(
                        kind,
                        queue.name(),
                        present ->
                                Optional.of(
                                        present.map(Definition::value).orElseGet(queue::toBytes)))
                .thenApply(Registry.Update::changed);
    }

    /**
     * Changes a queue for a client. The result is its definition before the change, and it fails
     * with {@code NOT_FOUND} if the queue is gone.
     */
    public CompletableFuture<QueueDefinition> update(
            KnownQueue queue, UnaryOperator<QueueDefinition> change) {
        Registry.Edit edit =
                present -> {
                    if (present.isEmpty() || !isSame(present.get(), queue)) {
                        throw MpregRequestException.notFound("queue", queue.name());
                    }
                    return Optional.of(changed(present.get(), change));
                };
        return registry.update(kind, queue.name(), edit)
                .thenApply(update -> QueueDefinition.of(update.before().orElseThrow().value()));
    }

    /**
     * Changes a queue for the node's upkeep, unless it is gone; the result is true if that has
     * changed anything.
     */
    public CompletableFuture<Boolean> maintain(
            KnownQueue queue, UnaryOperator<QueueDefinition> change) {
        Registry.Edit edit =
                present ->
                        present.map(one -> isSame(one, queue) ? changed(one, change) : one.value());
        return registry.maintain(kind, queue.name(), edit).thenApply(Registry.Update::changed);
    }

    private static byte[] changed(Definition present, UnaryOperator<QueueDefinition> change) {
        return change.apply(QueueDefinition.of(present.value())).toBytes();
    }

    /**
     * Gives a queue another home, unless it has left the one at which it is known; the result is
     * true if it has moved.
     */
    public CompletableFuture<Boolean> move(KnownQueue queue, QueueHome to) {
        return maintain(
                queue, present -> present.home().equals(queue.home()) ? present.at(to) : present);
    }

    /** Gives queues other homes, and returns the names of those that have moved. It blocks. */
    public List<String> moveAll(List<KnownQueue> queues, Function<KnownQueue, QueueHome> homes) {
        List<String> moved = new ArrayList<>();
        for (int from = 0; from < queues.size(); from += MOVES_AT_ONCE) {
            List<KnownQueue> part =
                    queues.subList(from, Math.min(queues.size(), from + MOVES_AT_ONCE));
            List<CompletableFuture<Boolean>> moves =
                    part.stream().map(queue -> move(queue, homes.apply(queue))).toList();
            IntStream.range(0, part.size())
                    .filter(i -> registry.await(moves.get(i)))
                    .forEach(i -> moved.add(part.get(i).name()));
        }
        return moved;
    }

    /** Deletes a queue; the result is false if it is gone already. */
    public CompletableFuture<Boolean> delete(KnownQueue queue) {
        return registry.update(
                        kind,
                        queue.name(),
                        present ->
                                present.filter(one -> !isSame(one, queue)).map(Definition::value))
                .thenApply(Registry.Update::changed);
    }

    /** Deletes a queue that its group does not have, unless a change has confirmed it. */
    public CompletableFuture<Boolean> deleteIfTentative(String name) {
        return registry.maintain(
                        kind,
                        name,
                        present ->
                                present.map(Definition::value)
                                        .filter(value -> !QueueDefinition.of(value).tentative()))
                .thenApply(Registry.Update::changed);
    }

    private static boolean isSame(Definition present, KnownQueue queue) {
        return !Collections.disjoint(present.ids(), queue.ids());
    }

    /** Imports queues that this node has found at a home. */
    public void introduce(QueueHome home, Collection<StoredQueue> found) {
        introduce(home, found, false);
    }

    /** Imports the queues in the log of a replica, which may be behind its group. */
    public void introduceTentatively(String group, Collection<StoredQueue> found) {
        introduce(QueueHome.group(group), found, true);
    }

    private void introduce(QueueHome home, Collection<StoredQueue> found, boolean tentative) {
        Map<String, Definition> all = new LinkedHashMap<>();
        for (StoredQueue queue : found) {
            byte[] value = QueueDefinition.of(home, queue).asTentative(tentative).toBytes();
            all.put(queue.name(), Definition.provisional(home.idOf(queue), value));
        }
        registry.introduce(kind, all);
    }
}
