package io.mpreg.engine.queue.cluster;

import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueHosts;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueDefinition;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Asks for three replicas of this node's durable queues that {@code mpreg.queue.replicas=auto}
 * covers, once the cluster has three nodes, or two and a seat. They then move as after an
 * operator's change.
 *
 * <p><b>Threads.</b> For one worker at a time.
 */
final class AutoReplicas {
    private static final int REPLICAS = 3;
    private static final int CHANGES_PER_ROUND = 64;

    private final OwnerContext context;
    private final QueueHosts hosts;
    private CompletableFuture<?> asking = CompletableFuture.completedFuture(true);

    AutoReplicas(OwnerContext context, QueueHosts hosts) {
        this.context = context;
        this.hosts = hosts;
    }

    void review() {
        ReplicaSettings settings = context.shared().settings.replication();
        if (!settings.hasAuto()
                || !asking.isDone()
                || hosts.isLeaving()
                || !context.registry().isWritable()
                || !context.host().replication().takesThree()) {
            return;
        }
        List<KnownQueue> due =
                context.definitions()
                        .queuesAt(context.here())
                        .filter(
                                queue ->
                                        hasOneCopy(queue.definition())
                                                && settings.isAuto(queue.name()))
                        .limit(CHANGES_PER_ROUND)
                        .toList();
        asking =
                Futures.forAll(
                        due, queue -> context.definitions().maintain(queue, this::withThree));
    }

    private QueueDefinition withThree(QueueDefinition queue) {
        return hasOneCopy(queue)
                ? queue.withChange(change -> change.wanting(REPLICAS))
                        .withAuto(context.marksAuto(queue.name()))
                : queue;
    }

    private static boolean hasOneCopy(QueueDefinition queue) {
        return !queue.home().replicated()
                && queue.change().wanted() == 0
                && queue.settings().durability() == Durability.DISK;
    }
}
