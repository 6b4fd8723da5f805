package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.cluster.spi.Catalog;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.live.LiveQueue;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of the cluster's temporary queues. Each member announces its own in its catalog,
 * so they cost no write, need no majority, and vanish with the member.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock.
 */
final class TemporaryDirectory {
    private static final String KIND = "temporary-queue";

    private final OwnerContext context;
    private final Catalog catalog;
    private final Map<String, Announced> others = new ConcurrentHashMap<>();

    /** A temporary queue of another member. */
    record Announced(Member owner, KnownQueue queue) {}

    TemporaryDirectory(OwnerContext context) {
        this.context = context;
        this.catalog = context.cluster().catalog();
    }

    /** Announces this node's queues from now on, and reports each change of another's. */
    void start(Consumer<String> listener) {
        new GapNotices(context).start();
        context.shared()
                .watchDefinitions(
                        name -> {
                            if (TemporaryQueue.isTemporary(name)) {
                                announce(name);
                            }
                        });
        catalog.watch(
                KIND,
                (owner, name, value) -> {
                    if (value == null) {
                        others.remove(name);
                    } else {
                        KnownQueue queue =
                                new KnownQueue(List.of(0L), QueueDefinition.of(value), false);
                        others.put(name, new Announced(owner, queue));
                    }
                    listener.accept(name);
                });
    }

    /*
     * Publishes the present state of a temporary queue to the other members. Reading and publishing
     * share one lock, so that a slow thread cannot overwrite a newer state with an older one.
     */
    private synchronized void announce(String name) {
        LiveQueue queue = own(name);
        if (queue == null) {
            catalog.remove(KIND, name);
        } else {
            catalog.put(
                    KIND, name, QueueDefinition.of(context.here(), queue.definition()).toBytes());
        }
    }

    /** Returns an open temporary queue of this node. */
    @Nullable LiveQueue own(String name) {
        LiveQueue queue = TemporaryQueue.isTemporary(name) ? context.host().own().find(name) : null;
        return queue == null || queue.isClosed() ? null : queue;
    }

    @Nullable Announced elsewhere(String name) {
        return others.get(name);
    }
}
