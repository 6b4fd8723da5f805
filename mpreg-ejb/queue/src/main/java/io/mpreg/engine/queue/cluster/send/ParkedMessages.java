package io.mpreg.engine.queue.cluster.send;

import static io.mpreg.concurrent.TransitionTable.on;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.concurrent.TransitionTable;
import io.mpreg.concurrent.TransitionTable.Transition;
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
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.RefusalKind;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the messages of one parking queue in order, one batch at a time. A message leaves the
 * store only after its owner has confirmed it.
 *
 * <p><b>Threads.</b> Thread-safe; one loop forwards.
 */
final class ParkedMessages {
    private static final Logger LOG = System.getLogger(ParkedMessages.class.getName());
    private static final long UNUSED_MILLIS = 60_000;
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(250);

    enum State {
        READY,
        /** The target queue is being created. */
        CREATING,
        /** A batch is on its way to the owner. */
        FORWARDING,
        /** The oldest message is being parked again, as an unroutable one. */
        DIVERTING,
        /** Messages leave the store. The next batch waits, so that a crash repeats one at most. */
        REMOVING,
        PAUSED
    }

    enum Event {
        OWNER_FOUND,
        MAY_CREATE,
        /** The target is a temporary queue that has ended. */
        TARGET_ENDED,
        /** The leading messages are stored elsewhere. */
        CONFIRMED,
        /** The owner has neither confirmed nor refused the oldest message. */
        NOT_TAKEN,
        REFUSED_FOR_GOOD,
        FAILED,
        DONE
    }

    /** The actions. Each begins some work, whose end is the next event. */
    enum Action {
        CREATE,
        FORWARD,
        DIVERT,
        REMOVE,
        PAUSE,
        /** Notes a refusal, which senders then get too, and pauses for longer. */
        STALL
    }

    static final TransitionTable<State, Event, Action> TABLE =
            new TransitionTable<>(
                    List.of(
                            on(State.READY, Event.OWNER_FOUND, State.FORWARDING, Action.FORWARD),
                            on(State.READY, Event.MAY_CREATE, State.CREATING, Action.CREATE),
                            on(State.READY, Event.TARGET_ENDED, State.REMOVING, Action.REMOVE),
                            on(State.CREATING, Event.DONE, State.READY),
                            on(State.CREATING, Event.FAILED, State.PAUSED, Action.STALL),
                            on(State.FORWARDING, Event.CONFIRMED, State.REMOVING, Action.REMOVE),
                            on(State.FORWARDING, Event.NOT_TAKEN, State.PAUSED, Action.PAUSE),
                            on(
                                    State.FORWARDING,
                                    Event.REFUSED_FOR_GOOD,
                                    State.DIVERTING,
                                    Action.DIVERT),
                            on(State.FORWARDING, Event.FAILED, State.PAUSED, Action.STALL),
                            on(State.DIVERTING, Event.CONFIRMED, State.REMOVING, Action.REMOVE),
                            on(State.DIVERTING, Event.FAILED, State.PAUSED, Action.STALL),
                            on(State.REMOVING, Event.DONE, State.READY),
                            on(State.REMOVING, Event.FAILED, State.PAUSED, Action.STALL),
                            on(State.PAUSED, Event.DONE, State.READY)));

    final LiveQueue queue;
    private final Parking parking;
    private final OwnerContext context;
    private final String target;
    private final SerialLoop loop;
    private final SerialLoop.Step step;
    private final AtomicInteger storing = new AtomicInteger();

    /** The number of messages that have left; it changes under the queue's lock. */
    private final AtomicLong forwarded = new AtomicLong();

    /** The value of {@link #forwarded} at which the last parked send has left. */
    private final AtomicLong lastParked = new AtomicLong();

    private final ConcurrentLinkedQueue<Flush> flushes = new ConcurrentLinkedQueue<>();
    private volatile long usedAt;

    /** The value of {@link #forwarded} up to which messages enter even a full queue. */
    private volatile long forcedUntil;

    /** The refusal of the oldest message; null if it was not refused. */
    private volatile @Nullable MpregException stalledBy;

    /** True if an additional copy waits behind the refused message, which then counts as one. */
    private volatile boolean blocksAdditional;

    // Used by the loop.
    private State state = State.READY;

    /** The number of leading messages that the owner may have already. */
    private int uncertain;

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
        this.uncertain = Math.min(size(), SendBatch.MAX_ITEMS);
        lastParked.set(size());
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

    private long end() {
        return queue.call(held -> forwarded.get() + QueueContents.depth(held));
    }

    /** Stores a parked send, and unpins the queue. */
    CompletableFuture<SendReceipt> add(QueueSend wrapped) {
        CompletableFuture<SendReceipt> stored =
                queue.pins().unpinAfter(() -> wrapped.writeTo(queue, SendOrigin.HERE, false));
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
        step.wakeHere();
        return flush.done;
    }

    /** Lets the present messages enter even a full queue. */
    void force() {
        forcedUntil = end();
        wake();
    }

    /** Returns whether some of those are left, and can leave now. */
    boolean isForcing() {
        return forwarded.get() < forcedUntil
                && !queue.isFrozen()
                && parking.directory.locate(target).owner() != null;
    }

    boolean isAhead() {
        return storing.get() > 0 || forwarded.get() < lastParked.get();
    }

    boolean isAlmostThrough() {
        return stalledBy == null
                && parking.directory.locate(target).owner() != null
                && lastParked.get() - forwarded.get() <= SendWindow.MAX_SENDS;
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
        return TemporaryQueue.isTemporary(target)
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
                        (hopeless || flush.position <= forwarded.get())
                                && flush.done.complete(true));
        if (state != State.READY || queue.isClosed() || queue.isFrozen() || size() == 0) {
            return;
        }
        if (owner != null) {
            fire(Event.OWNER_FOUND);
        } else if (creates) {
            fire(Event.MAY_CREATE);
        } else if (hasTargetEnded()) {
            fire(Event.TARGET_ENDED, Math.min(size(), SendBatch.MAX_ITEMS), null);
        } else if (location.state() == QueueLocation.State.ABSENT) {
            warn("it does not exist; they are sent when it does");
        }
    }

    private void fire(Event event) {
        fire(event, 0, null);
    }

    private void fire(Event event, int confirmed, @Nullable MpregException cause) {
        Transition<State, Event, Action> row = TABLE.get(state, event);
        state = row.to();
        try {
            for (Action action : row.actions()) {
                switch (action) {
                    case CREATE -> doneAfter(parking.creation.createFor(target, null));
                    case FORWARD -> forward();
                    case DIVERT -> divert(Objects.requireNonNull(cause));
                    case REMOVE -> remove(confirmed);
                    case PAUSE -> doneAfter(context.workers().pause(Scheduler.POLL));
                    case STALL -> stall(Objects.requireNonNull(cause));
                }
            }
        } catch (RuntimeException e) {
            fire(Event.FAILED, 0, ErrorCodec.typed(e));
        }
    }

    private void doneAfter(CompletableFuture<?> work) {
        after(work, result -> fire(Event.DONE));
    }

    /** Handles the end of some work in the loop, and then takes a step. */
    private <T> void after(CompletableFuture<T> work, Consumer<T> succeeded) {
        work.whenComplete(
                (result, failure) ->
                        loop.execute(
                                () -> {
                                    if (failure == null) {
                                        succeeded.accept(result);
                                    } else {
                                        fire(Event.FAILED, 0, ErrorCodec.typed(failure));
                                    }
                                    step();
                                }));
    }

    private void forward() {
        Member owner = parking.directory.locate(target).owner();
        List<SendBatch.Item> items = oldest(stalledBy != null ? 1 : SendBatch.MAX_ITEMS);
        if (owner == null || items.isEmpty()) {
            fire(Event.NOT_TAKEN);
        } else {
            after(
                    parking.carrier.send(owner, new SendBatch(target, 0, 0, true, items)),
                    outcomes -> answered(items.get(0).send(), outcomes));
        }
    }

    private List<SendBatch.Item> oldest(int limit) {
        List<SendBatch.Item> items = new ArrayList<>();
        long bytes = 0;
        for (Copy copy : queue.call(held -> QueueContents.oldest(held, limit))) {
            MessageContent content =
                    Objects.requireNonNullElseGet(copy.cached(), () -> queue.read(copy.ref()));
            SendBatch.Item item =
                    SendBatch.Item.read(BinaryReader.record(content.payload().bytes()), 0);
            QueueSend send = blocksAdditional ? item.send().asAdditional() : item.send();
            items.add(
                    new SendBatch.Item(
                            send,
                            item.repeat() || items.size() < uncertain,
                            item.firstSender(),
                            forwarded.get() + items.size() < forcedUntil && !send.additional()));
            bytes += copy.size();
            if (bytes >= SendBatch.FULL_BYTES) {
                break;
            }
        }
        return items;
    }

    private void answered(QueueSend oldest, List<SendOutcome> outcomes) {
        for (int i = uncertain; i < outcomes.size(); i++) {
            if (outcomes.get(i).mayBeStored()) {
                uncertain = i + 1;
            }
        }
        int confirmed = (int) outcomes.stream().takeWhile(one -> one.receipt() != null).count();
        MpregException refusal = outcomes.get(0).refusal();
        if (confirmed > 0) {
            fire(Event.CONFIRMED, confirmed, null);
        } else if (refusal == null) {
            fire(Event.NOT_TAKEN);
        } else if (RefusalKind.isFinal(
                        refusal,
                        ErrorCode.NOT_FOUND,
                        ErrorCode.FORBIDDEN,
                        ErrorCode.CONFLICT,
                        ErrorCode.PROTOCOL)
                && oldest.deadReason().isEmpty()) {
            fire(Event.REFUSED_FOR_GOOD, 0, refusal);
        } else {
            fire(Event.FAILED, 0, refusal);
        }
    }

    private void divert(MpregException refusal) {
        QueueSend oldest = oldest(1).get(0).send();
        QueueSend dead =
                QueueSend.dead(
                        oldest.id(),
                        oldest.content(),
                        "queue '" + target + "' has refused it: " + refusal.getMessage());
        after(
                parking.park(QueueEngineSettings.UNROUTABLE, new SendBatch.Item(dead, false)),
                stored -> fire(Event.CONFIRMED, 1, null));
    }

    private void remove(int count) {
        uncertain = Math.max(0, uncertain - count);
        stalledBy = null;
        blocksAdditional = false;
        WriteResult removed = new WriteResult();
        queue.call(
                removed,
                held -> {
                    QueueContents.removeOldest(held, count);
                    return forwarded.addAndGet(count);
                });
        doneAfter(removed);
    }

    private void stall(MpregException cause) {
        stalledBy = cause;
        doneAfter(context.workers().pause(AFTER_REFUSAL));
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
