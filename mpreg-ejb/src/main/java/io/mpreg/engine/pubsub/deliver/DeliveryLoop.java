package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the pending messages of one subscription to its listener, within its credit. At most one
 * run is active. It takes batches on the listener's executor and yields the thread regularly. A
 * listener that allows it gets the first batch on the publisher's thread.
 *
 * <p><b>Threads.</b> The state is guarded by the subscriber's lock; volatile fields are also read
 * without it. The subscriber runs {@link #starter()} once each time that {@link #schedule} or
 * {@link #openBypass} returns true.
 */
final class DeliveryLoop implements CooperativeTask {

    /** One message in 64 is measured. */
    private static final int SAMPLE_MASK = 63;

    private static final Logger LOG = System.getLogger(DeliveryLoop.class.getName());

    /** Messages delivered between two readings of the clock. */
    private static final int ROUND_MESSAGES = 1024;

    /** Time after which a step yields the thread, at the end of a round. */
    private static final long STEP_NANOS = 5_000_000;

    private static final int MAX_ROUNDS = 16;

    /** Messages in a step after which it pays to spin for more. */
    private static final int BUSY_MESSAGES = 64;

    /**
     * A subscription whose steps follow each other within this time gets messages in quick
     * succession.
     */
    private static final long FREQUENT_NANOS = 200_000;

    private static final Duration RETRY = Duration.ofMillis(250);

    private final ExchangeContext shared;
    private final Subscriber subscriber;
    private final SubscriberLock lock;
    private final PendingMessages pending;

    /** The current listener; null while there is none. */
    volatile @Nullable ListenerAdapter listener;

    volatile boolean ended;
    private volatile boolean spinning;

    // Guarded by the lock.
    private long credit;

    /** Whether a replacement listener is about to attach. */
    private boolean changing;

    private boolean opening = true;
    private boolean paused;
    private boolean scheduled;
    private boolean drained;

    /** Whether a thread is delivering a stream of messages. */
    private boolean busy;

    private @Nullable Thread runner;

    /** Created for the first message that bypasses the buffer. */
    private @Nullable BufferBypass bypass;

    private @Nullable Runnable starter;

    /** Whether the last step ended in the middle of a stream; confined to the steps. */
    private boolean yielded;

    /** The start of the last step; confined to the steps. */
    private long lastStep;

    // For delivery on the thread that starts the loop. Created lazily, because many subscriptions
    // are idle.
    private @Nullable DeliveryBatch inlineBatch;
    private @Nullable DeliveryRecorder inlineRecorder;

    DeliveryLoop(
            ExchangeContext shared,
            Subscriber subscriber,
            SubscriberLock lock,
            PendingMessages pending,
            long credit) {
        this.shared = shared;
        this.subscriber = subscriber;
        this.lock = lock;
        this.pending = pending;
        this.credit = credit;
    }

    // ---- called with the subscriber's lock

    /** Returns whether delivery still waits for {@link #open}. */
    boolean isOpening() {
        return opening;
    }

    void pause(boolean value) {
        paused = value;
    }

    void hold() {
        opening = true;
    }

    void open() {
        opening = false;
    }

    /**
     * Switches to another listener.
     *
     * @param allowed the new listener's credit
     * @param waits whether delivery waits for {@link #open}
     */
    void switchTo(ListenerAdapter to, long allowed, boolean waits) {
        listener = to;
        changing = false;
        credit = allowed;
        opening |= waits;
    }

    /**
     * Detaches the listener.
     *
     * @param forAnother whether a replacement is about to attach
     */
    void leave(boolean forAnother) {
        listener = null;
        changing = forAnother;
        pending.closeRun();
    }

    /** Ends the subscription, and wakes blocked publishers. */
    void end() {
        ended = true;
        pending.closeRun();
        lock.wake();
    }

    /** Returns whether there is no listener and no replacement is about to attach. */
    boolean isAway() {
        return listener == null && !changing;
    }

    void allow(int messages) {
        credit += credit == SubscriptionTerms.UNLIMITED ? 0 : messages;
    }

    /** Returns whether the calling thread is delivering to the listener. */
    boolean isMine() {
        return runner == Thread.currentThread();
    }

    /**
     * Waits until the listener has returned, unless the listener is the caller.
     *
     * @return false on timeout
     */
    boolean awaitQuiet(Duration time) {
        return isMine() || lock.await(time, () -> runner == null);
    }

    /**
     * Removes all pending messages for good. The undelivered rest of a batch in flight is handed
     * over later.
     */
    List<UnifiedMessage> drain() {
        drained = true;
        return pending.drain();
    }

    /** Claims the next run if one is needed; returns whether the caller must start it. */
    boolean schedule() {
        if (scheduled) {
            if (spinning && isDeliverable()) {
                spinning = false;
            }
            return false;
        }
        scheduled = isDeliverable();
        return scheduled;
    }

    private boolean isDeliverable() {
        return !pending.isEmpty()
                && credit > 0
                && !ended
                && !opening
                && !paused
                && listener != null;
    }

    /** Opens the bypass with a message if its rule allows that; the caller then starts the loop. */
    boolean openBypass(UnifiedMessage message) {
        ListenerAdapter to = listener;
        if (to == null
                || !BufferBypass.applies(
                        !scheduled && !opening && !paused, credit, pending, shared.sequencer, to)) {
            return false;
        }
        if (bypass == null) {
            bypass = new BufferBypass(inlineBatch());
        }
        bypass.open(message, to, credit);
        runner = Thread.currentThread();
        scheduled = true;
        return true;
    }

    /** Opens a run with a message if the loop is busy. There are thus no more runs than threads. */
    boolean openRun(UnifiedMessage message) {
        return busy && listener != null && pending.openRun(message);
    }

    // ---- called without the lock

    /** Returns the bypass if the calling thread has opened it, or else null. */
    private @Nullable BufferBypass bypass() {
        BufferBypass open = bypass;
        return open != null && open.isMine() ? open : null;
    }

    /** Adds a message to the calling thread's open bypass; returns false if that is impossible. */
    boolean addToBypass(UnifiedMessage message) {
        BufferBypass open = bypass();
        return open != null && !ended && open.add(message);
    }

    /** Returns the number of pending messages, plus one while the listener runs. */
    int load() {
        synchronized (lock) {
            return pending.size() + (runner == null ? 0 : 1);
        }
    }

    /**
     * Fills a batch for delivery; bypassed messages are already in it.
     *
     * @return the listener; null if there is nothing to deliver
     */
    private @Nullable ListenerAdapter take(DeliveryBatch batch, boolean inStream) {
        synchronized (lock) {
            busy = inStream;
            BufferBypass open = bypass();
            if (open != null) {
                spend(batch.count());
                return open.close();
            }
            ListenerAdapter to = listener;
            if (to == null || !isDeliverable()) {
                return null;
            }
            runner = Thread.currentThread();
            pending.fill(batch, credit);
            spend(batch.count());
            if (lock.hasWaiters() && pending.isHalfEmpty()) {
                // Wake blocked publishers once for much room, not for every free slot.
                lock.wake();
            }
            return to;
        }
    }

    private void spend(int messages) {
        credit -= credit == SubscriptionTerms.UNLIMITED ? 0 : messages;
    }

    /**
     * Ends the delivery of a batch. Undelivered messages are put back, or handed over if the
     * subscription has ended.
     */
    private void finish(DeliveryBatch batch, ListenerAdapter to) {
        List<UnifiedMessage> left = List.of();
        synchronized (lock) {
            pending.delivered(batch);
            int rest = batch.count() - batch.delivered();
            if (rest > 0 && drained) {
                left = batch.undelivered();
            } else if (rest > 0) {
                pending.putBack(batch, subscriber.terms());
                allow(listener == to ? rest : 0);
            }
            batch.clear();
            runner = null;
            lock.wake();
        }
        subscriber.handOver(left);
    }

    /** Returns whether more can be delivered, and ends the run otherwise. */
    private boolean hasMoreOrStops() {
        synchronized (lock) {
            busy = false;
            scheduled = isDeliverable();
            pending.trim();
            return scheduled;
        }
    }

    /**
     * Returns the task that starts the loop, created for the first message. Only the thread that
     * claimed a run calls this.
     */
    Runnable starter() {
        Runnable made = starter;
        if (made == null) {
            made = this::start;
            starter = made;
        }
        return made;
    }

    /** Delivers one batch on this thread if that is allowed, and the rest on the executor. */
    private void start() {
        ListenerAdapter to = listener;
        boolean inline = bypass() != null || (to != null && to.isPrompt() && !readsStore());
        if (!inline || deliverInline()) {
            resume(this);
        }
    }

    /* Returns whether delivery may read the disk, which must not delay publishers. */
    private boolean readsStore() {
        PersistentMessages persistence = subscriber.persistence();
        return persistence != null && persistence.spilledBytes() > 0;
    }

    /* Reads spilled payloads. An unreadable message is reported and stays in the store. */
    private void fetch(ListenerAdapter to, DeliveryBatch batch) {
        PersistentMessages persistence = subscriber.persistence();
        int before = batch.count();
        batch.replaceAll(
                message -> {
                    if (!DurableStore.isSpilled(message)) {
                        return message;
                    }
                    if (persistence == null) {
                        to.unreadable(
                                message,
                                MpregException.of(
                                        ErrorCode.STORAGE,
                                        "the payload is no longer in the store"));
                        return null;
                    }
                    try {
                        return persistence.fetch(message);
                    } catch (MpregException e) {
                        to.unreadable(message, e);
                        return null;
                    }
                });
        if (batch.count() < before) {
            subscriber.request(to, before - batch.count());
        }
    }

    /* Returns whether there is more to do. */
    private boolean deliverInline() {
        DeliveryBatch batch = inlineBatch();
        ListenerAdapter to = take(batch, false);
        if (to != null) {
            deliver(to, batch, inlineRecorder());
            finish(batch, to);
        }
        return hasMoreOrStops();
    }

    private DeliveryBatch inlineBatch() {
        DeliveryBatch made = inlineBatch;
        if (made == null) {
            made = new DeliveryBatch();
            inlineBatch = made;
        }
        return made;
    }

    private DeliveryRecorder inlineRecorder() {
        DeliveryRecorder made = inlineRecorder;
        if (made == null) {
            made = new DeliveryRecorder(shared.events);
            inlineRecorder = made;
        }
        return made;
    }

    @Override
    public boolean resume(Runnable task) {
        ListenerAdapter to = listener;
        try {
            if (to != null) {
                to.executor().execute(task);
                return true;
            }
            return hasMoreOrStops() && resume(task);
        } catch (RuntimeException e) {
            synchronized (lock) {
                scheduled = false;
            }
            if (shared.events.warnings.allows()) {
                LOG.log(
                        Logger.Level.WARNING,
                        "no thread for the listener of subscription '"
                                + LogText.of(subscriber.id())
                                + "'; trying again",
                        e);
            }
            shared.platform.timers().schedule(RETRY, subscriber::wake);
        }
        return false;
    }

    @Override
    public boolean step() {
        DeliveryBatch batch = new DeliveryBatch();
        DeliveryRecorder deliveries = new DeliveryRecorder(shared.events);
        long begun = shared.platform.clock().nanos();
        boolean frequent = begun - lastStep < FREQUENT_NANOS;
        boolean inStream = yielded;
        lastStep = begun;
        yielded = false;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            for (int delivered = 0; delivered < ROUND_MESSAGES; ) {
                inStream |= round > 0 || delivered >= BUSY_MESSAGES;
                ListenerAdapter to = take(batch, inStream);
                if (to != null) {
                    deliver(to, batch, deliveries);
                    int count = batch.count();
                    // Giving way has not paid if it brought a single message.
                    frequent &= delivered == 0 || count > 1;
                    delivered += count;
                    finish(batch, to);
                    if (inStream && count > 1 && count < DeliveryBatch.MAX_MESSAGES) {
                        Pacing.gather(pending);
                    }
                } else if (!awaitMore(inStream, frequent)) {
                    return false;
                }
            }
            if (shared.platform.clock().nanos() - begun >= STEP_NANOS) {
                break;
            }
        }
        yielded = true;
        return hasMoreOrStops();
    }

    /* Returns whether more can be delivered after a short wait, and ends the run otherwise. */
    private boolean awaitMore(boolean inStream, boolean frequent) {
        if (inStream && spinForMore()) {
            return true;
        }
        if (inStream || frequent) {
            Pacing.giveWay();
        }
        return hasMoreOrStops();
    }

    /* A busy publisher sends the next message sooner than another thread could wake up. */
    private boolean spinForMore() {
        synchronized (lock) {
            spinning = !isDeliverable();
        }
        boolean more = Pacing.await(() -> !spinning);
        if (more) {
            Pacing.gather(pending);
        }
        return more;
    }

    private void deliver(ListenerAdapter to, DeliveryBatch batch, DeliveryRecorder deliveries) {
        if (batch.hasDeadlines()) {
            subscriber.expire(batch, to);
        }
        if (batch.hasSpilled()) {
            fetch(to, batch);
        }
        boolean restricted = subscriber.terms().patterns().seesControl() && to.isRestricted();
        if (restricted) {
            subscriber.withhold(batch, to);
        }
        measure(batch);
        deliveries.begin(batch.count());
        if (restricted) {
            batch.redact(to::view);
        }
        int done = to.deliver(batch, deliveries, () -> isFor(to));
        batch.unredact();
        deliveries.end();
        batch.delivered(done);
    }

    /** Reports the latency of sampled messages to the router. */
    private void measure(DeliveryBatch batch) {
        if (batch.count() == 0 || batch.isReplayed(0)) {
            return;
        }
        UnifiedMessage first = batch.get(0);
        if ((first.id().low() & SAMPLE_MASK) == 0) {
            shared.router.measured(
                    TrafficClass.of(InterestKind.SUBSCRIPTION, first.topic()),
                    (double) Math.max(0, shared.platform.clock().millis() - first.timestamp()));
        }
    }

    /** Returns whether messages still go to this listener. */
    boolean isFor(ListenerAdapter to) {
        return !ended && listener == to;
    }
}
