package io.mpreg.engine.queue.cluster;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueHosts;
import io.mpreg.engine.queue.definition.KnownQueue;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Gives new homes to the queues of nodes that stay away. They start empty, and their messages
 * follow if the node returns. A subscription queue gets one at once, so that its subscriber and its
 * publishers go on; so does the queue of a scheduled method, which must not wait for one node, and
 * a {@code MEMORY} queue that ends when it is unused, which only an owner can tell. A stream waits
 * for its node or an operator, because it would give its offsets again.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class AbsentOwners {
    private static final Logger LOG = System.getLogger(AbsentOwners.class.getName());
    private static final int MOVES_PER_ROUND = 256;

    private final OwnerContext context;
    private final QueueHosts hosts;

    /**
     * The monotonic time since which each absent home has been missed by this node while it was
     * current.
     */
    private final Map<QueueHome, Long> since = new ConcurrentHashMap<>();

    private volatile CompletableFuture<?> moving = CompletableFuture.completedFuture(true);

    AbsentOwners(OwnerContext context, QueueHosts hosts) {
        this.context = context;
        this.hosts = hosts;
    }

    /** Takes over this node's share of the queues whose owners have been away for too long. */
    void replaceOverdue() {
        Duration patience = context.shared().settings.replication().replaceAfter();
        List<QueueHome> absent =
                context.definitions().homes().stream()
                        .filter(
                                home ->
                                        !home.replicated()
                                                && context.cluster().member(home.id()).isEmpty()
                                                && (context.cluster().standing().isCurrent()
                                                        || context.registry().actsAlone()))
                        .toList();
        since.keySet().retainAll(absent);
        absent.forEach(home -> since.putIfAbsent(home, context.now()));
        boolean writable = context.registry().isWritable();
        if (!moving.isDone()
                || hosts.isLeaving()
                || !(writable || context.registry().actsAlone())) {
            return;
        }
        Predicate<QueueHome> givenUp =
                home ->
                        writable
                                && !patience.isZero()
                                && context.now() - since.getOrDefault(home, context.now())
                                        >= Deadlines.millis(patience);
        List<KnownQueue> overdue =
                absent.stream()
                        .flatMap(context.definitions()::queuesAt)
                        .filter(
                                queue ->
                                        isSubscription(queue)
                                                || (writable && cannotWait(queue))
                                                || (givenUp.test(queue.home())
                                                        && !queue.definition()
                                                                .settings()
                                                                .isStream()))
                        .filter(queue -> context.isSelf(hosts.homeFor(queue.name())))
                        .limit(MOVES_PER_ROUND)
                        .toList();
        moving = Futures.forAll(overdue, this::takeOver);
    }

    private static boolean isSubscription(KnownQueue queue) {
        return queue.definition().subscription().isPresent();
    }

    private static boolean cannotWait(KnownQueue queue) {
        QueueSettings settings = queue.definition().settings();
        return QueueKind.of(queue.name()) == QueueKind.SCHEDULE
                || (settings.durability() == Durability.MEMORY
                        && settings.unusedTimeout().isPresent());
    }

    private CompletableFuture<?> takeOver(KnownQueue queue) {
        if (isSubscription(queue)) {
            // Reassign the subscription's queue to this node with update(), which takes effect
            // provisionally even without a majority. move() needs a majority, which the survivor of
            // two nodes lacks, so its subscribers would have to wait for the other node.
            return context.definitions()
                    .update(
                            queue,
                            present ->
                                    present.home().equals(queue.home())
                                            ? present.at(context.here())
                                            : present);
        }
        return context.definitions()
                .move(queue, context.here())
                .thenAccept(
                        moved -> {
                            if (moved) {
                                LOG.log(
                                        Logger.Level.WARNING,
                                        "queue ''{0}'' starts empty on this node, because node ''{1}'' is {2}; the two are merged if it returns",
                                        queue.name(),
                                        LogText.of(queue.home().id()),
                                        cannotWait(queue)
                                                ? "away"
                                                : "still away (mpreg.queue.replace-after)");
                            }
                        });
    }

    /**
     * Gives the queues of a node that is gone for good to the members, and returns their names. It
     * blocks.
     */
    public List<String> replace(String node) {
        return context.definitions()
                .moveAll(
                        context.definitions().queuesAt(QueueHome.node(node)).toList(),
                        queue -> QueueHome.node(hosts.homeFor(queue.name()).node()));
    }
}
