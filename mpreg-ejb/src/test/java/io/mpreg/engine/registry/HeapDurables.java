package io.mpreg.engine.registry;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The disk of a simulated node's persistent names. Every write is durable at once. */
final class HeapDurables {
    private final Map<String, SubscriptionSpec> names = new TreeMap<>();
    private final Map<Long, Map.Entry<String, UnifiedMessage>> messages = new TreeMap<>();
    private long positions;

    /** Returns the disk as the next start finds it, which the node's last steps do not reach. */
    HeapDurables afterCrash() {
        HeapDurables next = new HeapDurables();
        next.names.putAll(names);
        next.messages.putAll(messages);
        next.positions = positions;
        return next;
    }

    DurableStore open() {
        return new DurableStore() {
            @Override
            public void replay(Visitor found) {
                names.forEach(found::name);
                new TreeMap<>(messages)
                        .forEach(
                                (position, one) ->
                                        found.message(
                                                one.getKey(),
                                                one.getValue(),
                                                () -> messages.remove(position)));
            }

            @Override
            public void define(String name, SubscriptionSpec spec) {
                names.put(name, spec);
            }

            @Override
            public Ticket append(String name, UnifiedMessage message) {
                long position = ++positions;
                messages.put(position, Map.entry(name, message));
                return () -> messages.remove(position);
            }

            @Override
            public Ticket append(
                    String name, UnifiedMessage message, CompletableFuture<Void> saved) {
                saved.complete(null);
                return append(name, message);
            }

            @Override
            public void forget(String name) {
                names.remove(name);
                messages.values().removeIf(one -> one.getKey().equals(name));
            }

            @Override
            public void close() {}
        };
    }
}
