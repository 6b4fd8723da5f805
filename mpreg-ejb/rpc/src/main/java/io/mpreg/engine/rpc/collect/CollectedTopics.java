package io.mpreg.engine.rpc.collect;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.pubsub.spi.Moment;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The awaited topics of one store, on a {@link TopicCollector}. The collector gets their {@link
 * CoveringPatterns}, and its messages are matched against the waiters here.
 *
 * <p><b>Threads.</b> Thread-safe. One loop calls what blocks in the collector. Waiters are called,
 * and futures complete, without the lock.
 */
public final class CollectedTopics implements AwaitedTopics {

    /** A cover goes between one and two of these after its last waiter. */
    static final Duration SWEEP = Duration.ofMinutes(5);

    /**
     * More than the hybrid clock of a current node lags behind that of another, by the leases of
     * the registry.
     */
    static final Duration CLOCK_LAG = Duration.ofSeconds(10);

    private static final Logger LOG = System.getLogger(CollectedTopics.class.getName());
    private static final Duration RETRY = Duration.ofMillis(500);

    private final TopicCollector collector;
    private final SerialLoop loop;
    private final SerialLoop.Step collecting;
    private final SerialLoop.Step sweeping;

    /** The present run, if this node has made all the requests; otherwise null. */
    private final @Nullable Long ownRun;

    // Guarded by this.
    private final CoveringPatterns covers = new CoveringPatterns();
    private final WaiterIndex waiters = new WaiterIndex(covers);
    private final Set<TopicPattern> unwanted = new HashSet<>();

    /** The outcome of the next change of the collector. */
    private CompletableFuture<Void> next = new CompletableFuture<>();

    /** True if a submission waits for {@link #next}. */
    private boolean urgent;

    /** The number of times that the collector was interrupted. */
    private long interruptions;

    private boolean started;
    private volatile boolean closed;

    /** True after a failure that is in the log; confined to the loop. */
    private boolean failing;

    private record Change(
            List<CoveringPatterns.Cover> wanted,
            Set<TopicPattern> unwanted,
            boolean urgent,
            long interruptions,
            CompletableFuture<Void> done) {}

    private CollectedTopics(
            Platform platform,
            @Nullable Long ownRun,
            Function<TopicCollector.Listener, TopicCollector> opener) {
        this.ownRun = ownRun;
        this.loop = new Scheduler(platform.workers(), platform, () -> closed).loop();
        this.collecting = loop.step(this::collect);
        this.sweeping = loop.step(this::sweep);
        this.collector = opener.apply(new Offers());
        collector.inherited().forEach(covers::adopt);
        covers.all().forEach(cover -> cover.inherited = true);
    }

    /** Creates the awaited topics of the requests in this node's own store. */
    public static AwaitedTopics own(TopicCollector.Source source, Platform platform) {
        return new CollectedTopics(platform, source.now().run(), source::own);
    }

    /** Creates the awaited topics of the replicated requests, for one term of their leader. */
    public static AwaitedTopics replicated(
            TopicCollector.Source source, Platform platform, int replicas) {
        return new CollectedTopics(
                platform, null, listener -> source.replicated(replicas, listener));
    }

    @Override
    public CompletableFuture<?> add(Waiter waiter) {
        CompletableFuture<Void> confirmation;
        synchronized (this) {
            if (closed) {
                return CompletableFuture.failedFuture(ended());
            }
            CoveringPatterns.Cover cover = waiters.add(waiter);
            if (cover.confirmed || (cover.inherited && !started)) {
                return CompletableFuture.completedFuture(true);
            }
            // Shared, since a start adds all stored waits.
            confirmation = next;
            if (!started) {
                return confirmation;
            }
            urgent = true;
        }
        collecting.wake();
        return confirmation;
    }

    private static MpregException ended() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "this node has stopped reading awaited events; try again under the same id");
    }

    @Override
    public synchronized void remove(Waiter waiter) {
        if (waiters.remove(waiter) && started) {
            sweeping.wakeAfter(SWEEP);
        }
    }

    @Override
    public void start() {
        synchronized (this) {
            started = true;
        }
        collecting.wake();
    }

    private void collect() {
        Change change;
        synchronized (this) {
            if (closed) {
                return;
            }
            change = new Change(covers.all(), Set.copyOf(unwanted), urgent, interruptions, next);
            unwanted.clear();
            urgent = false;
            next = new CompletableFuture<>();
        }
        try {
            TopicCollector.Coverage coverage =
                    collector.collect(
                            change.wanted.stream().map(cover -> cover.pattern).toList(),
                            change.unwanted,
                            change.urgent);
            failing = false;
            adopt(coverage.patterns());
            coverage.announced().thenRun(() -> confirm(change));
        } catch (RuntimeException e) {
            failed(change, e);
        }
    }

    /* The patterns of an earlier period go like any others, unless a waiter uses them. */
    private synchronized void adopt(List<TopicPattern> collected) {
        collected.forEach(covers::adopt);
        if (covers.hasUnused()) {
            sweeping.wakeAfter(SWEEP);
        }
    }

    private void confirm(Change change) {
        boolean holds;
        synchronized (this) {
            holds = !closed && interruptions == change.interruptions;
            change.wanted.forEach(cover -> cover.confirmed = holds);
        }
        if (holds) {
            change.done.complete(null);
        } else {
            change.done.completeExceptionally(ended());
        }
    }

    private void failed(Change change, RuntimeException failure) {
        boolean expected =
                failure instanceof MpregException known && known.code() == ErrorCode.UNAVAILABLE;
        if (!expected && !failing && !closed) {
            failing = true;
            LOG.log(
                    Logger.Level.WARNING,
                    "the events that workflows wait for cannot be collected; trying again",
                    LogText.of(failure));
        }
        change.done.completeExceptionally(failure);
        collecting.wakeAfter(RETRY);
    }

    @Override
    public CompletableFuture<?> dropUnused() {
        // The first sweep only marks a cover.
        loop.execute(this::sweep);
        return CompletableFuture.runAsync(this::sweep, loop);
    }

    private void sweep() {
        synchronized (this) {
            boolean changed = unwanted.addAll(covers.sweep());
            if (covers.hasUnused()) {
                sweeping.wakeAfter(SWEEP);
            }
            if (!changed) {
                return;
            }
        }
        collect();
    }

    @Override
    public CompletableFuture<?> caughtUp() {
        return collector
                .caughtUp()
                .thenCompose(
                        read ->
                                closed
                                        ? new CompletableFuture<>()
                                        : CompletableFuture.completedFuture(true));
    }

    @Override
    public void close() {
        CompletableFuture<Void> open;
        synchronized (this) {
            closed = true;
            open = next;
        }
        open.completeExceptionally(ended());
        loop.execute(
                () -> {
                    loop.close();
                    collector.close();
                });
    }

    /**
     * Returns whether a message is known to be older than a wait. In doubt it is not, so that none
     * is missed.
     */
    private boolean isOlder(TopicCollector.Collected message, Waiter waiter) {
        Moment since = waiter.moment();
        long run = message.moment().run();
        if (since != null && since.run() == run) {
            return message.moment().number() < since.number();
        }
        if (ownRun != null && ownRun == run) {
            // The request is from before this node's start, even if its clock was set back.
            return false;
        }
        return message.millis() + CLOCK_LAG.toMillis() < waiter.since();
    }

    /** The listener of the collector. */
    private final class Offers implements TopicCollector.Listener {

        @Override
        public @Nullable CompletionStage<?> take(TopicCollector.Collected message) {
            List<Waiter> found;
            synchronized (CollectedTopics.this) {
                found = closed ? List.of() : waiters.find(message.message().topic());
            }
            List<CompletableFuture<?>> stages = new ArrayList<>(0);
            for (Waiter waiter : found) {
                CompletionStage<?> stage =
                        isOlder(message, waiter) ? null : offer(waiter, message.message());
                if (stage != null) {
                    stages.add(stage.toCompletableFuture());
                }
            }
            return stages.isEmpty() && !closed
                    ? null
                    : Futures.allOf(stages).thenRun(this::checkOpen);
        }

        /* A waiter of a period that has ended wants nothing, though its request does. */
        private void checkOpen() {
            if (closed) {
                throw ended();
            }
        }

        /* The other waiters must get the message all the same. */
        private @Nullable CompletionStage<?> offer(Waiter waiter, UnifiedMessage message) {
            try {
                return waiter.offer(message);
            } catch (RuntimeException e) {
                LOG.log(
                        Logger.Level.WARNING,
                        "a workflow cannot take its event, which is kept for the next start",
                        LogText.of(e));
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public void interrupted() {
            synchronized (CollectedTopics.this) {
                interruptions++;
                covers.all().forEach(cover -> cover.confirmed = false);
            }
            collecting.wakeAfter(RETRY);
        }
    }
}
