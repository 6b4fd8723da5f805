package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueDirectory;
import io.mpreg.engine.queue.cluster.directory.QueueKeeper;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Decides which queues leave this node: all of them at a hand-over, and each one whose home is
 * elsewhere.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueMoves {
    private static final Logger LOG = System.getLogger(QueueMoves.class.getName());

    /** The number of queues that are merged at a time. */
    private static final int PARALLEL = 8;

    private static final int MAX_NAMED = 5;
    private static final Duration ROLL_CALL = Duration.ofMillis(500);
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
    private final OwnerContext context;
    private final QueueDirectory directory;
    private final QueueArrivals arrivals;
    private final QueueKeeper keeper;
    private final Relocations relocations;
    private final SerialLoop.Step loop;

    /** The names to look at. */
    private final Set<String> due = new ConcurrentSkipListSet<>();

    /** The names whose last move has failed a moment ago. */
    private final Set<String> resting = ConcurrentHashMap.newKeySet();

    /** The queues of which the log says that their merge waits for transactions. */
    private final Set<LiveQueue> tied = ConcurrentHashMap.newKeySet();

    private final AtomicInteger moving = new AtomicInteger();
    private final LongAdder merged = new LongAdder();
    private final LongAdder handedOver = new LongAdder();

    public QueueMoves(OwnerContext context, QueueDirectory directory, QueueKeeper keeper) {
        this.keeper = keeper;
        this.context = context;
        this.directory = directory;
        this.arrivals = new QueueArrivals(context, directory);
        this.relocations = new Relocations(context, directory, handedOver);
        this.loop = context.workers().loop().step(this::step);
        keeper.onMerge(this::check);
    }

    /**
     * Moves this node's queues to the other members, and waits for at most the time that the
     * settings allow.
     */
    public void handOver() {
        directory.hosts().leaving(true);
        Duration limit = context.settings().handOverTime();
        List<String> names = movable();
        if (limit.isZero() || names.isEmpty() || directory.hosts().successors().isEmpty()) {
            return;
        }
        // Other members may be stopping too, and must not be given queues. Wait briefly for all
        // members to confirm this node's announcement that it is leaving. Any such announcement
        // that a member has sent arrives before its confirmation, so check the successors again.
        context.awaitDone(context.cluster().catalog().propagated(), ROLL_CALL);
        if (directory.hosts().successors().isEmpty()) {
            return;
        }
        context.awaitDone(
                context.workers().until(context.registry()::isWritable, ELECTION), ELECTION);
        if (!context.registry().isWritable()) {
            LOG.log(
                    Logger.Level.WARNING,
                    "this node keeps its queues, because the registry has no leader; they wait for its return");
            return;
        }
        relocations.hurry(true);
        try {
            CompletableFuture<Boolean> done = context.workers().until(this::hasHandedOver, limit);
            context.awaitDone(done, limit);
            if (!done.getNow(false)) {
                LOG.log(
                        Logger.Level.WARNING,
                        "the hand-over of the queues has not ended within {0} ms (mpreg.queue.hand-over-time); the rest waits whole for this node''s return, such as {1}. Drain a node with deep queues, or give them replicas",
                        limit.toMillis(),
                        movable().stream().limit(MAX_NAMED).toList());
            }
        } finally {
            relocations.hurry(false);
        }
    }

    private boolean hasHandedOver() {
        return directory.hosts().successors().isEmpty()
                || (moving.get() == 0
                        && due.isEmpty()
                        && movable().stream().noneMatch(relocations::isUnderWay));
    }

    /** Returns the shared queues in this node's own store, sorted. */
    public List<String> movable() {
        return context.host().own().all().stream()
                .map(LiveQueue::name)
                .filter(name -> QueueKind.of(name).isShared())
                .sorted()
                .toList();
    }

    /**
     * Sets whether this node's queues are relocated to the other members, however long that takes.
     */
    public void drain(boolean now) {
        relocations.drain(now);
    }

    /** Returns why the last relocation of a queue has failed, if it has. */
    public Optional<String> obstacle(String name) {
        return directory.oldFolder().isHeldBack(name)
                ? Optional.of("it is " + directory.oldFolder().reason())
                : relocations.obstacle(name);
    }

    /** Ends the hand-overs of other nodes that have broken off. */
    public void tidy() {
        arrivals.tidy();
        relocations.retry();
        tied.removeIf(LiveQueue::isClosed);
    }

    /** Reports each metric with its name. */
    public void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        registry.accept("queue.cluster.merged", merged::sum);
        registry.accept("queue.cluster.handedOver", handedOver::sum);
    }

    private void check(String name) {
        if (due.add(name)) {
            loop.wake();
        }
    }

    private void step() {
        for (Iterator<String> names = due.iterator();
                names.hasNext() && moving.get() < PARALLEL; ) {
            String name = names.next();

            if (relocations.isRunning(name)) {
                // This node is still copying the queue to another node or replica group, and a
                // merge must not overlap that. A merge is due only if the registry already places
                // the queue elsewhere, and then the copying ends soon. So keep the name and look
                // again shortly.
                loop.wakeAfter(Scheduler.POLL);
                continue;
            }
            names.remove();
            if (!resting.contains(name)) {
                keeper.merge(name).ifPresent(this::merge);
            }
        }
    }

    private void warnOfHolds(LiveQueue queue) {
        if (tied.add(queue)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the messages that this node has of queue ''{0}'' are merged into it when no transaction holds any of them; see mpreg queue holds",
                    queue.name());
        }
    }

    private void merge(QueueKeeper.Merge merge) {
        LiveQueue queue = merge.source().queue();
        if (QueueMerge.isTied(merge.source())) {
            // Transactions still hold messages of the queue, so it cannot be merged yet.
            // QueueKeeper asks for the merge again in each round.
            warnOfHolds(queue);
            return;
        }
        String name = queue.name();
        String to = LogText.of(merge.target().node());
        Runnable again =
                () -> {
                    resting.remove(name);
                    check(name);
                };
        moving.incrementAndGet();
        resting.add(name);
        var unused =
                new QueueMerge(context, merge)
                        .run()
                        .whenComplete(
                                (messages, failure) -> {
                                    if (failure == null) {
                                        merged.increment();
                                        LOG.log(
                                                Logger.Level.INFO,
                                                "the {1} messages that this node had of queue ''{0}'' are merged into the queue on node ''{2}''",
                                                name,
                                                messages,
                                                to);
                                        again.run();
                                    } else {
                                        LOG.log(
                                                Logger.Level.WARNING,
                                                "queue ''{0}'' has not moved to node ''{1}'', and its remaining messages stay here: {2}",
                                                name,
                                                to,
                                                LogText.of(ErrorCodec.typed(failure).getMessage()));
                                        context.workers().after(AFTER_FAILURE, again);
                                    }
                                    moving.decrementAndGet();
                                    loop.wake();
                                });
    }
}
