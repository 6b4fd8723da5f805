package io.mpreg.engine.queue.repair;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.client.MessageJob;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A job that takes the messages of a queue in batches at a limited rate, until all are done or
 * their target is full. Any other early end is a failure that says how far the job has come.
 *
 * <p><b>Threads.</b> Used by one thread at a time: first the caller, then the node's workers.
 */
public abstract class PacedJob implements Runnable, MessageJob {
    /** The rate of a job without a limit. */
    public static final double UNLIMITED = Double.POSITIVE_INFINITY;

    private static final int WINDOW = 64;
    private static final double NANOS = 1e9;
    private static final long MIN_WAIT_NANOS = 5_000_000;

    protected final LiveQueue queue;
    protected final QueueContext shared;

    private final int total;
    private final double perSecond;
    private final CompletableFuture<Integer> outcome = new CompletableFuture<>();
    private final long began;
    private final AtomicInteger done = new AtomicInteger();
    private int begun;

    /** True if a message may have reached the target although it is not counted as done. */
    private volatile boolean uncertain;

    private volatile boolean cancelled;
    private volatile @Nullable MpregException failure;

    protected PacedJob(LiveQueue queue, int total, double perSecond) {
        if (!(perSecond > 0)) {
            throw MpregRequestException.field(
                    "ratePerSecond", "it must be more than 0, was " + perSecond);
        }
        this.queue = queue;
        this.shared = queue.shared();
        this.total = total;
        this.perSecond = perSecond;
        this.began = shared.platform.clock().nanos();
    }

    /**
     * Begins the work on some of the selected messages. When the future completes, each of them is
     * done or back in its queue.
     */
    protected abstract CompletableFuture<?> batch(int from, int count);

    /** Returns the job's name in errors, such as "redrive of the dead letters". */
    protected abstract String title();

    /** Returns the detail of an error that counts the handled messages, such as "redriven". */
    protected abstract String counter();

    /** Returns whether the messages go to another queue. */
    protected abstract boolean leavesQueue();

    private void noteMove() {
        if (leavesQueue()) {
            shared.moves.note(queue.name());
        }
    }

    protected final void countDone() {
        done.incrementAndGet();
    }

    /** Ends the job after this batch. */
    protected final void stop(MpregException why, boolean mayBeSent) {
        if (mayBeSent) {
            uncertain = true;
        }
        failure = why;
    }

    @Override
    public final int total() {
        return total;
    }

    @Override
    public final int done() {
        return done.get();
    }

    @Override
    public final Optional<MpregException> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public final void cancel() {
        cancelled = true;
    }

    @Override
    public final void awaitReplicas() {
        shared.store.awaitReplicas();
    }

    @Override
    public final CompletableFuture<Integer> begin() {
        run();
        return outcome;
    }

    /** Returns the milliseconds that the rate makes the job last. */
    public final long pacedMs() {
        return (long) (total / perSecond * 1_000);
    }

    @Override
    public final void run() {
        while (begun < total && failure == null && !cancelled) {
            if (queue.isClosed() || queue.isLeaving()) {
                failure =
                        MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "the queue was deleted or has left this node");
                break;
            }
            int count = Math.min(allowed(), total - begun);
            if (count <= 0) {
                long passed = shared.platform.clock().nanos() - began;
                long wait = Math.max(MIN_WAIT_NANOS, (long) (begun / perSecond * NANOS) - passed);
                shared.workers.after(Duration.ofNanos(wait), this);
                return;
            }
            // A batch takes its messages out of the queue while it works on them, so a relocation
            // of the queue to another store would miss them. The pin makes a relocation wait for
            // the batch. If the queue is already leaving, or this node's leader lease has run out,
            // the pin fails and the job checks again later.
            if (!queue.pins().beginJob()) {
                shared.workers.after(Scheduler.POLL, this);
                return;
            }
            noteMove();
            CompletableFuture<?> settled =
                    CompletableFuture.completedFuture(begun)
                            .thenCompose(from -> batch(from, count))
                            .whenComplete(
                                    (none, crash) -> {
                                        if (crash != null) {
                                            stop(ErrorCodec.typed(crash), false);
                                        }
                                        noteMove();
                                        queue.pins().endJob();
                                    });
            begun += count;
            shared.store.drive();
            if (!settled.isDone()) {
                settled.whenComplete((none, crash) -> shared.workers.execute(this));
                return;
            }
        }
        end(failure);
    }

    private void end(@Nullable MpregException why) {
        if (why == null || (done() > 0 && isFull(why) && !uncertain)) {
            outcome.complete(done());
        } else if (done() == 0 && !uncertain) {
            outcome.completeExceptionally(begun == 0 ? queue.moving() : why);
        } else {
            MpregException stop = stopped(why);
            failure = stop;
            outcome.completeExceptionally(stop);
        }
    }

    private static boolean isFull(MpregException why) {
        return why.code() == ErrorCode.LIMIT_REACHED || why.code() == ErrorCode.STORAGE_FULL;
    }

    private MpregException stopped(MpregException why) {
        Map<String, Object> details = new LinkedHashMap<>(why.details());
        details.putIfAbsent("queue", queue.name());
        details.put(counter(), done());
        details.put("remaining", total - done());
        details.put("uncertain", uncertain);
        return MpregException.of(
                why.code(),
                "the "
                        + title()
                        + " of queue '"
                        + queue.name()
                        + "' has stopped after "
                        + done()
                        + " of "
                        + total
                        + ": "
                        + why.getMessage()
                        + ". Repeat it for the rest",
                details,
                why);
    }

    private int allowed() {
        if (perSecond == UNLIMITED) {
            return WINDOW;
        }
        double passed = (shared.platform.clock().nanos() - began) / NANOS;
        return (int) Math.min(WINDOW, Math.floor(passed * perSecond) + 1 - begun);
    }
}
