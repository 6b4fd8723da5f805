package io.mpreg.engine.declaration;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The persistent names that applications have taken over from one of their versions. Such a name
 * keeps its owner and its queues, so that the former version can share it during a deployment and
 * finds it after a rollback.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class InheritedNames {
    private record Source(String owner) {}

    private final Registry registry;

    /** By the key that the name would have without a version. */
    private final ReceiverTable<Source> sources;

    /** Follows the registry, before the cluster starts. */
    public InheritedNames(Registry registry) {
        this.registry = registry;
        this.sources = new ReceiverTable<>(registry, "inherited-name", Form.of(Source.class));
    }

    /**
     * Returns the owner whose name an application has taken over, and blocks to store a first
     * choice.
     */
    public String owner(String heir, String name, Supplier<String> choice) {
        String key = ReceiverKeys.ofName(heir, name);
        Source chosen = sources.find(key).orElseGet(() -> new Source(choice.get()));
        registry.await(sources.change(key, first -> first.or(() -> Optional.of(chosen))));
        return sources.find(key).orElse(chosen).owner;
    }

    /** Returns the key by which the present application of a name declares it. */
    public String receiver(String owner, String name) {
        String key = baseKey(owner, name);
        return sources.find(key).filter(source -> source.owner.equals(owner)).isPresent()
                ? key
                : ReceiverKeys.ofName(owner, name);
    }

    /** Returns whether the application of a name has taken over that of another version instead. */
    public boolean isSuperseded(String owner, String name) {
        return sources.find(baseKey(owner, name))
                .filter(source -> !source.owner.equals(owner))
                .isPresent();
    }

    /** Forgets the choices for all names but those with some {@linkplain #baseKey keys}. */
    public void retain(Set<String> keys) {
        sources.keys().stream()
                .filter(key -> !keys.contains(key))
                .forEach(key -> sources.change(key, present -> Optional.empty()));
    }

    /** Returns the key that a name has in common with those of its application's other versions. */
    public static String baseKey(String owner, String name) {
        return ReceiverKeys.ofName(Caller.baseOwner(owner), name);
    }
}
