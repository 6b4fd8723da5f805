package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.WriteResult;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the messages of one parking queue in order, one run at a time. A message leaves the
 * store only after its owner has confirmed it.
 *
 * <p><b>Threads.</b> Thread-safe; one loop forwards.
 */
final class ParkedMessages {
    private static final Logger LOG = System.getLogger(ParkedMessages.class.getName());
    private static final long UNUSED_MILLIS = 60_000;
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(250);
    final LiveQueue queue;
    private final Parking parking;
    private final OwnerContext context;
    private final String target;
    private final SerialLoop.Step loop;
    private final AtomicInteger storing = new AtomicInteger();

    /** The number of messages that have left; it changes under the queue's lock. */
    private final AtomicLong forwarded = new AtomicLong();

    /** The value of {@link #forwarded} at which the last parked send has left. */
    private final AtomicLong lastParked = new AtomicLong();

    private final ConcurrentLinkedQueue<Flush> flushes = new ConcurrentLinkedQueue<>();
    private volatile long usedAt;

    /** The refusal of the oldest message; null if it was not refused. */
    private volatile @Nullable MpregException stalledBy;

    private CompletableFuture<?> work = CompletableFuture.completedFuture(true);

    /** The number of leading messages that the owner may have already. */
    private int uncertain;

    private long resumeAt = Long.MIN_VALUE;
    private boolean warned;

    private record Flush(long position, CompletableFuture<Boolean> done) {}

    ParkedMessages(Parking parking, String target, LiveQueue queue) {
        this.parking = parking;
        this.context = parking.context;
        this.target = target;
        this.queue = queue;
        this.loop = context.workers().loop().step(this::step);
        this.usedAt = context.now();
        this.uncertain = Math.min(size(), SendRun.MAX_ITEMS);
        lastParked.set(size());
    }

    void wake() {
        loop.wake();
    }

    void pin() {
        usedAt = context.now();
        queue.pin();
    }

    int size() {
        return queue.call(QueueContents::depth);
    }

    private long end() {
        return queue.call(state -> forwarded.get() + QueueContents.depth(state));
    }

    /** Stores a parked send, and unpins the queue. */
    CompletableFuture<SendReceipt> add(QueueSend wrapped) {
        CompletableFuture<SendReceipt> stored =
                queue.unpinAfter(() -> wrapped.writeTo(queue, SendOrigin.HERE, false));
        storing.incrementAndGet();
        return stored.whenComplete(
                (receipt, failure) -> {
                    lastParked.accumulateAndGet(end(), Math::max);
                    storing.decrementAndGet();
                    wake();
                });
    }

    /** Returns a future that completes when the present messages have left, or cannot leave now. */
    CompletableFuture<Boolean> flush() {
        Flush flush = new Flush(end(), new CompletableFuture<>());
        flushes.add(flush);
        loop.wakeHere();
        return flush.done;
    }

    boolean isAhead() {
        return storing.get() > 0 || forwarded.get() < lastParked.get();
    }

    boolean isAlmostThrough() {
        return stalledBy == null
                && parking.directory.locate(target).owner() != null
                && lastParked.get() - forwarded.get()
                        <= (long) SendLine.MAX_RUNS * SendRun.MAX_ITEMS;
    }

    void checkRoom() {
        MpregException refusal = stalledBy;
        if (refusal != null && parking.directory.locate(target).owner() != null) {
            throw refusal;
        }
    }

    boolean isUnused() {
        return context.now() - usedAt >= UNUSED_MILLIS && !queue.isPinned() && queue.load() == 0;
    }

    private void step() {
        QueueLocation location = parking.directory.locate(target);
        Member owner = location.owner();
        boolean creates =
                target.equals(QueueEngineSettings.UNROUTABLE)
                        && parking.directory.mayCreate(target);
        boolean electing =
                location.state() == QueueLocation.State.ELECTING
                        && context.cluster().standing().isCurrent();
        boolean hopeless = stalledBy != null || (owner == null && !creates && !electing);
        flushes.removeIf(
                flush ->
                        (hopeless || flush.position <= forwarded.get())
                                && flush.done.complete(true));
        if (!work.isDone() || queue.isClosed() || size() == 0) {
            return;
        }
        if (context.now() < resumeAt) {
            loop.wakeAfter(Scheduler.POLL);
        } else if (owner != null) {
            begin(() -> forward(owner));
        } else if (creates) {
            begin(() -> parking.creation.createFor(target, null));
        } else if (location.state() == QueueLocation.State.ABSENT) {
            warn("it does not exist; they are sent when it does");
        }
    }

    private void begin(Supplier<CompletableFuture<Boolean>> task) {
        work =
                loop.wakeWhen(
                        CompletableFuture.completedFuture(task)
                                .thenCompose(Supplier::get)
                                .exceptionally(
                                        failure -> {
                                            stall(ErrorCodec.typed(failure));
                                            return false;
                                        }));
    }

    private CompletableFuture<Boolean> forward(Member owner) {
        List<SendRun.Item> items = new ArrayList<>();
        long bytes = 0;
        for (Copy copy :
                queue.call(
                        state ->
                                QueueContents.oldest(
                                        state, stalledBy != null ? 1 : SendRun.MAX_ITEMS))) {
            MessageContent content =
                    Objects.requireNonNullElseGet(copy.cached(), () -> queue.read(copy.ref()));
            SendRun.Item item =
                    SendRun.Item.read(BinaryReader.record(content.payload().bytes()), 0);
            items.add(new SendRun.Item(item.send(), item.repeat() || items.size() < uncertain));
            bytes += copy.size();
            if (bytes >= SendRun.FULL_BYTES) {
                break;
            }
        }
        return parking.carrier
                .send(owner, new SendRun(target, 0, 0, true, items))
                .thenComposeAsync(
                        outcomes -> answered(items.get(0).send(), outcomes), context.workers());
    }

    private CompletableFuture<Boolean> answered(QueueSend oldest, List<SendOutcome> outcomes) {
        for (int i = uncertain; i < outcomes.size(); i++) {
            if (outcomes.get(i).uncertain() || outcomes.get(i).receipt() != null) {
                uncertain = i + 1;
            }
        }
        int confirmed = (int) outcomes.stream().takeWhile(one -> one.receipt() != null).count();
        if (confirmed > 0) {
            return remove(confirmed);
        }
        MpregException refusal = outcomes.get(0).refusal();
        if (refusal == null) {
            resumeAt = Deadlines.after(context.now(), Scheduler.POLL);
        } else if (refusal.code() == ErrorCode.PAYLOAD_TOO_LARGE && oldest.deadReason().isEmpty()) {
            QueueSend dead =
                    QueueSend.dead(
                            oldest.id(),
                            oldest.content(),
                            "queue '" + target + "' has refused it: " + refusal.getMessage());
            return parking.park(QueueEngineSettings.UNROUTABLE, new SendRun.Item(dead, false))
                    .thenComposeAsync(stored -> remove(1), context.workers());
        } else {
            stall(refusal);
        }
        return CompletableFuture.completedFuture(false);
    }

    /* The next run waits for the removal, so that a crash repeats one run at most. */
    private CompletableFuture<Boolean> remove(int count) {
        uncertain = Math.max(0, uncertain - count);
        stalledBy = null;
        WriteResult removed = new WriteResult();
        queue.call(
                removed,
                state -> {
                    QueueContents.removeOldest(state, count);
                    return forwarded.addAndGet(count);
                });
        wake();
        return removed.thenApply(ref -> true);
    }

    private void stall(MpregException cause) {
        stalledBy = cause;
        resumeAt = Deadlines.after(context.now(), AFTER_REFUSAL);
        warn(String.valueOf(cause.getMessage()));
    }

    private void warn(String cause) {
        if (!warned) {
            warned = true;
            LOG.log(
                    Logger.Level.WARNING,
                    "messages for queue ''{0}'' stay parked on this node: {1}",
                    target,
                    LogText.of(cause));
        }
    }
}
