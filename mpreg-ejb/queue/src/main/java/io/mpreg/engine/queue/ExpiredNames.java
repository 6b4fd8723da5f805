package io.mpreg.engine.queue;

import io.mpreg.engine.declaration.ReceiverTable;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The persistent names whose queues were deleted for lack of use, until their subscribers return
 * and learn of the gap. A name has a queue for each instance, which is known by its node; the node
 * of a queue that belongs to no instance is empty.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class ExpiredNames {

    private static final System.Logger LOG = System.getLogger(ExpiredNames.class.getName());

    // The limits of what every node keeps on its heap. The oldest entry goes first.
    static final int MAX_NAMES = 10_000;
    private static final int MAX_NODES = 64;

    private record Expiry(long millis, List<String> nodes) {
        static final Expiry NONE = new Expiry(0, List.of());
    }

    private final ReceiverTable<Expiry> stored;

    ExpiredNames(Registry registry, String kind) {
        this.stored = new ReceiverTable<>(registry, kind, Form.of(Expiry.class));
    }

    /** Starts to store an expiry, and yields whether the registry has it. */
    CompletableFuture<Boolean> add(String name, String node, long millis) {
        return stored.change(
                name,
                old ->
                        Optional.of(
                                new Expiry(
                                        millis,
                                        Stream.concat(
                                                        Stream.of(node),
                                                        old.orElse(Expiry.NONE).nodes.stream())
                                                .distinct()
                                                .limit(MAX_NODES)
                                                .toList())));
    }

    /**
     * Returns whether a subscriber continues a queue that has expired, and forgets that queue.
     *
     * @param created whether its queue is new, so that it may be an instance from another node
     */
    boolean take(String name, String node, boolean created) {
        List<String> nodes = of(name).nodes;
        List<String> own = List.of(node, "");
        stored.change(
                name,
                old ->
                        old.map(
                                        one ->
                                                new Expiry(
                                                        one.millis,
                                                        one.nodes.stream()
                                                                .filter(
                                                                        other ->
                                                                                !own.contains(
                                                                                        other))
                                                                .toList()))
                                .filter(rest -> !rest.nodes.isEmpty()));
        return nodes.stream().anyMatch(one -> created || own.contains(one));
    }

    void forget(Predicate<String> isObsolete) {
        stored.keys().stream()
                .filter(isObsolete)
                .forEach(name -> stored.change(name, old -> Optional.empty()));
    }

    /** Forgets the oldest names beyond the limit. */
    void trim() {
        int excess = stored.keys().size() - MAX_NAMES;
        if (excess > 0) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "the {0} oldest of over {1} expired receivers are forgotten, and count as new if they return",
                    excess,
                    MAX_NAMES);
            stored.keys().stream()
                    .map(name -> Map.entry(name, of(name).millis))
                    .sorted(
                            Map.Entry.<String, Long>comparingByValue()
                                    .thenComparing(Map.Entry::getKey))
                    .limit(excess)
                    .forEach(oldest -> stored.change(oldest.getKey(), old -> Optional.empty()));
        }
    }

    private Expiry of(String name) {
        return stored.find(name).orElse(Expiry.NONE);
    }
}
