package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.cluster.directory.OwnerContext;
import io.mpreg.engine.queue.cluster.directory.QueueLocation;
import io.mpreg.engine.queue.cluster.send.SendForwarder.Round;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.live.QueueWriter;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.client.InheritedSend;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One parking queue: the times at which its {@link SendForwarder} runs, and what senders need to
 * know of its progress.
 *
 * <p><b>Threads.</b> Thread-safe; one loop forwards.
 */
final class ParkedMessages implements SendForwarder.Route {
    private static final Logger LOG = System.getLogger(ParkedMessages.class.getName());
    private static final long UNUSED_MILLIS = 60_000;
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(250);

    final LiveQueue queue;
    private final Parking parking;
    private final OwnerContext context;
    private final String target;
    private final SerialLoop loop;
    private final SerialLoop.Step step;
    private final AtomicInteger storing = new AtomicInteger();

    private final SendForwarder forwarder;

    /** The position at which the last parked send has left. */
    private final AtomicLong lastParked = new AtomicLong();

    /** The position at which the messages of all commits that have returned have left. */
    private final AtomicLong lastCommitted = new AtomicLong();

    private final ConcurrentLinkedQueue<Flush> flushes = new ConcurrentLinkedQueue<>();
    private volatile long usedAt;

    /** The position behind the commits from before this node's start; 0 once they are taken. */
    private volatile int inheritedUntil;

    /** The position up to which messages enter even a full queue. */
    private volatile long forcedUntil;

    /** The refusal of the oldest message; null if it was not refused. */
    private volatile @Nullable MpregException stalledBy;

    /** True if an additional copy waits behind the refused message, which then counts as one. */
    private volatile boolean blocksAdditional;

    // Used by the loop.
    private boolean busy;
    private boolean warned;

    private record Flush(long position, CompletableFuture<Boolean> done) {}

    ParkedMessages(Parking parking, String target, LiveQueue queue) {
        this.parking = parking;
        this.context = parking.context;
        this.target = target;
        this.queue = queue;
        this.loop = context.workers().loop();
        this.step = loop.step(this::step);
        this.usedAt = context.now();
        this.forwarder = new SendForwarder(queue, loop);
        lastParked.set(size());
        inheritedUntil = endOfCommits();
        lastCommitted.set(inheritedUntil);
    }

    private int endOfCommits() {
        List<Copy> all = queue.call(state -> QueueContents.oldest(state, Integer.MAX_VALUE));
        int end = all.size();
        try {
            while (end > 0
                    && queue.read(all.get(end - 1).ref()).headers().get(Parking.COMMIT).isEmpty()) {
                end--;
            }
        } catch (MpregException unreadable) {
            // The message counts as that of a commit. The forwarder reports it in its turn.
        }
        return end;
    }

    boolean hasInherited() {
        return forwarder.position() < inheritedUntil && !queue.isFrozen();
    }

    /** See {@link ParkedSends#takeInherited}. It may throw if a message leaves meanwhile. */
    void takeInherited(Consumer<Iterator<InheritedSend>> reader) {
        List<Copy> left =
                queue.call(
                        state -> {
                            int count = (int) Math.max(0, inheritedUntil - forwarder.position());
                            return count == 0
                                    ? List.<Copy>of()
                                    : QueueContents.oldest(state, count);
                        });
        reader.accept(left.stream().flatMap(copy -> ofTransaction(copy).stream()).iterator());
        inheritedUntil = 0;
    }

    private Optional<InheritedSend> ofTransaction(Copy copy) {
        MessageContent content = queue.read(copy.ref());
        SendBatch.Item item = WrappedSend.in(queue.name(), content).item();
        return content.headers()
                .get(Parking.COMMIT)
                .map(Long::parseLong)
                .filter(since -> since != 0 && item.send().deadReason().isEmpty())
                .map(
                        since ->
                                new InheritedSend(
                                        item.send().id(),
                                        item.send().content(),
                                        item.send().terms(),
                                        item.send().ownLife(),
                                        since,
                                        item.firstSender()));
    }

    void wake() {
        step.wake();
    }

    void pin() {
        usedAt = context.now();
        queue.pin();
    }

    int size() {
        return queue.call(QueueContents::depth);
    }

    /** Stores a parked send, and unpins the queue. */
    CompletableFuture<SendReceipt> add(QueueSend wrapped) {
        CompletableFuture<SendReceipt> stored =
                queue.pins().unpinAfter(() -> wrapped.writeTo(queue, SendOrigin.HERE, false));
        storing.incrementAndGet();
        return stored.whenComplete(
                (receipt, failure) -> {
                    lastParked.accumulateAndGet(forwarder.end(), Math::max);
                    storing.decrementAndGet();
                    wake();
                });
    }

    /** Returns the position behind the newest message. */
    long end() {
        return forwarder.end();
    }

    /** Keeps later sends behind the messages of a commit, which end at a position. */
    void committed(long position) {
        lastParked.accumulateAndGet(position, Math::max);
        lastCommitted.accumulateAndGet(position, Math::max);
    }

    /** Returns whether messages of a commit wait here. Those of an old folder stop nobody. */
    boolean hasCommitAhead() {
        return forwarder.position() < lastCommitted.get() && !queue.isFrozen();
    }

    Optional<MpregException> refusal() {
        return Optional.ofNullable(stalledBy);
    }

    /** Returns a future that completes when the present messages have left, or cannot leave now. */
    CompletableFuture<Boolean> flush() {
        Flush flush = new Flush(forwarder.end(), new CompletableFuture<>());
        flushes.add(flush);
        step.wakeHere();
        return flush.done;
    }

    /** Lets the present messages enter even a full queue. */
    void force() {
        forcedUntil = forwarder.end();
        wake();
    }

    /** Returns whether some of those are left, and can leave now. */
    boolean isForcing() {
        return forwarder.position() < forcedUntil
                && !queue.isFrozen()
                && parking.directory.locate(target).owner() != null;
    }

    boolean isAhead() {
        return storing.get() > 0 || forwarder.position() < lastParked.get();
    }

    boolean isAlmostThrough() {
        return stalledBy == null
                && parking.directory.locate(target).owner() != null
                && lastParked.get() - forwarder.position() <= SendWindow.MAX_SENDS;
    }

    void checkRoom() {
        MpregException refusal = stalledBy;
        if (refusal != null && parking.directory.locate(target).owner() != null) {
            throw refusal;
        }
    }

    void expectAdditional() {
        blocksAdditional = stalledBy != null;
    }

    boolean isUnused() {
        return (context.now() - usedAt >= UNUSED_MILLIS || hasTargetEnded())
                && !queue.pins().isPinned()
                && queue.load() == 0;
    }

    private boolean hasTargetEnded() {
        return (TemporaryQueue.isTemporary(target) || QueueKind.of(target).isSubscription())
                && parking.directory.locate(target).state() == QueueLocation.State.ABSENT;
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
                        (hopeless || flush.position <= forwarder.position())
                                && flush.done.complete(true));
        if (busy || queue.isClosed() || queue.isFrozen() || size() == 0) {
            return;
        }
        if (owner != null) {
            run(() -> forwarder.forward(this));
        } else if (creates) {
            run(() -> parking.creation.createFor(target, null).thenApply(made -> Round.NOTHING));
        } else if (hasTargetEnded()) {
            run(() -> forwarder.remove(Math.min(size(), SendBatch.MAX_ITEMS), this));
        } else if (location.state() == QueueLocation.State.ABSENT) {
            warn("it does not exist; they are sent when it does");
        }
    }

    private void run(Supplier<CompletableFuture<Round>> work) {
        busy = true;
        var unused =
                CompletableFuture.completedFuture(work)
                        .thenCompose(Supplier::get)
                        .exceptionally(
                                failure -> new Round(0, Optional.of(ErrorCodec.typed(failure))))
                        .thenAcceptAsync(this::ended, loop);
    }

    private void ended(Round round) {
        if (round.removed() > 0) {
            busy = false;
        } else if (round.refusal()
                        .filter(cause -> cause.details().containsKey(QueueWriter.ORPHANED))
                        .isPresent()
                && forwarder.position() >= forcedUntil) {
            // Nobody makes room in an orphan, and messages that stayed here would stop the fan-outs
            // behind them. They are confirmed, so it takes them. FullQueues refuses further ones.
            force();
            busy = false;
        } else {
            round.refusal()
                    .ifPresent(
                            cause -> {
                                stalledBy = cause;
                                warn(String.valueOf(cause.getMessage()));
                            });
            var unused =
                    context.workers()
                            .pause(round.refusal().isPresent() ? AFTER_REFUSAL : Scheduler.POLL)
                            .thenRunAsync(
                                    () -> {
                                        busy = false;
                                        step();
                                    },
                                    loop);
        }
        step();
    }

    @Override
    public CompletableFuture<List<SendOutcome>> offer(String name, List<SendBatch.Item> oldest) {
        QueueLocation location = parking.directory.locate(target);
        Member owner = location.owner();
        if (owner == null) {
            return CompletableFuture.completedFuture(List.of(SendOutcome.NOT_TAKEN));
        }
        // A commit that stays parked has a deposit. If this node has been away for a
        // while, another one has sent those messages in its name.
        long deposited = location.replicated() ? lastCommitted.get() - forwarder.position() : 0;
        List<SendBatch.Item> items = new ArrayList<>(oldest.size());
        for (SendBatch.Item item : oldest) {
            QueueSend send = blocksAdditional ? item.send().asAdditional() : item.send();
            Optional<String> firstSender = item.firstSender();
            if (firstSender.isEmpty() && items.size() < deposited && send.deadReason().isEmpty()) {
                firstSender = Optional.of(context.cluster().self().node());
            }
            items.add(
                    new SendBatch.Item(
                            send,
                            item.repeat(),
                            firstSender,
                            (forwarder.position() + items.size() < forcedUntil || item.forced())
                                    && !(send.additional() && TemporaryQueue.isTemporary(target)),
                            item.stamp()));
        }
        return parking.carrier.send(owner, new SendBatch(target, 0, 0, true, items));
    }

    /*
     * Forwarded or discarded messages have left this parking queue. A transaction's commit that
     * waits for them in flush() can go on now, without waiting until their removal is on disk.
     */
    @Override
    public void removing() {
        stalledBy = null;
        blocksAdditional = false;
        step();
    }

    @Override
    public CompletableFuture<?> divert(QueueSend dead) {
        return parking.park(QueueEngineSettings.UNROUTABLE, new SendBatch.Item(dead, false));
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
