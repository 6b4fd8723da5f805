package io.mpreg.engine.declaration;

import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * A kind of definition with a record for each durable receiver. Its users repeat their changes in
 * rounds, so a change that the cluster cannot take now is simply left out.
 *
 * <p><b>Threads.</b> Thread-safe. Reads take no lock.
 */
public final class ReceiverTable<V> {

    private final Registry registry;
    private final DefinitionKind kind;
    private final Form<V> form;
    private final Map<String, V> records = new ConcurrentHashMap<>();
    private final Set<String> changing = ConcurrentHashMap.newKeySet();
    private volatile Runnable listener = () -> {};

    /** Follows the registry, before the cluster starts. */
    public ReceiverTable(Registry registry, String kind, Form<V> form) {
        this.registry = registry;
        this.kind = DefinitionKind.of(kind);
        this.form = form;
        registry.watch(this.kind, this::changed);
    }

    private void changed(String key) {
        registry.find(kind, key)
                .ifPresentOrElse(
                        stored -> records.put(key, form.fromBytes(stored.value())),
                        () -> records.remove(key));
        listener.run();
    }

    /** Sets the listener for changed records, and for those that can take their next change. */
    void watch(Runnable changed) {
        listener = changed;
    }

    public Optional<V> find(String key) {
        return Optional.ofNullable(records.get(key));
    }

    /** Returns a view of the keys. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(records.keySet());
    }

    /** Changes a record for a client, and returns whether that was a change. It blocks. */
    boolean update(String key, UnaryOperator<Optional<V>> edit) {
        return registry.await(maintain(key, edit)).changed();
    }

    private CompletableFuture<Registry.Update> maintain(
            String key, UnaryOperator<Optional<V>> edit) {
        return registry.maintain(
                kind,
                key,
                stored ->
                        edit.apply(stored.map(Definition::value).map(form::fromBytes))
                                .map(form::toBytes));
    }

    /**
     * Starts a change, and yields whether the record has it. The result never fails.
     *
     * @param edit may run again, also on its own result
     */
    public CompletableFuture<Boolean> change(String key, UnaryOperator<Optional<V>> edit) {
        Optional<V> known = find(key);
        if (!changing.contains(key) && edit.apply(known).equals(known)) {
            return CompletableFuture.completedFuture(true);
        }
        if (registry.decider().isEmpty() || !changing.add(key)) {
            return CompletableFuture.completedFuture(false);
        }
        return maintain(key, edit)
                .handle(
                        (done, failure) -> {
                            changing.remove(key);
                            if (failure == null) {
                                listener.run();
                            }
                            return failure == null;
                        });
    }
}
