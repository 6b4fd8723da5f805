package io.mpreg.engine.pubsub.deliver;

import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the delivery of one subscription's pending messages, within its credit. At most one run
 * is active. It takes batches on the listener's executor and yields the thread regularly. A
 * listener that allows it gets the first batch on the publisher's thread.
 *
 * <p><b>Threads.</b> The state is guarded by the subscriber's lock. A caller for which {@link
 * #schedule} or {@link #openBypass} returns true calls {@link #startAfterUnlock} once.
 */
final class DeliveryLoop implements CooperativeTask {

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
    private final SubscriberLifecycle lifecycle;
    private final SubscriberLock lock;
    private final PendingMessages pending;
    private final PendingDrops.Source dropping;

    private volatile boolean spinning;

    // Guarded by the lock.
    private boolean scheduled;

    /** Whether a thread is delivering a stream of messages. */
    private boolean busy;

    // Created when first needed, because many subscriptions are idle.
    private @Nullable BufferBypass bypass;
    private @Nullable BatchDelivery delivery;
    private @Nullable Runnable starter;

    /** Whether the last step ended in the middle of a stream; confined to the steps. */
    private boolean yielded;

    /** The start of the last step; confined to the steps. */
    private long lastStep;

    DeliveryLoop(
            ExchangeContext shared,
            SubscriberLifecycle lifecycle,
            SubscriberLock lock,
            PendingMessages pending,
            PendingDrops.Source dropping) {
        this.shared = shared;
        this.lifecycle = lifecycle;
        this.lock = lock;
        this.pending = pending;
        this.dropping = dropping;
    }

    // ---- called with the subscriber's lock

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
        return !pending.isEmpty() && lifecycle.delivers();
    }

    /** Opens the bypass with a message if its rule allows that; the caller then starts the loop. */
    boolean openBypass(UnifiedMessage message) {
        ListenerAdapter to = lifecycle.listener();
        if (to == null
                || !BufferBypass.applies(
                        !scheduled && !lifecycle.isHeld(),
                        lifecycle.credit(),
                        pending,
                        shared.sequencer,
                        to)) {
            return false;
        }
        if (bypass == null) {
            bypass = new BufferBypass(delivery().inlineBatch());
        }
        bypass.open(message, to, lifecycle.credit());
        lock.beginDelivery();
        scheduled = true;
        return true;
    }

    /** Opens a run with a message if the loop is busy. There are thus no more runs than threads. */
    boolean openChunk(UnifiedMessage message) {
        return busy && lifecycle.listener() != null && pending.openChunk(message);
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
        return open != null && !lifecycle.isEnded() && open.add(message);
    }

    /** Grants credit, if the listener is still the current one. */
    void request(ListenerAdapter by, int messages) {
        synchronized (lock) {
            lifecycle.grant(by, messages);
            if (!schedule()) {
                return;
            }
        }
        startAfterUnlock();
    }

    /** Starts a run if any message is deliverable. */
    void wake() {
        synchronized (lock) {
            if (!schedule()) {
                return;
            }
        }
        startAfterUnlock();
    }

    /** Starts the run that this thread has claimed, once it has released the sequencer lock. */
    void startAfterUnlock() {
        if (starter == null) {
            starter = this::start;
        }
        shared.sequencer.defer(starter);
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
                lifecycle.spend(batch.count());
                return open.close();
            }
            ListenerAdapter to = lifecycle.listener();
            if (to == null || !isDeliverable()) {
                return null;
            }
            lock.beginDelivery();
            pending.fill(batch, lifecycle.credit());
            lifecycle.spend(batch.count());
            if (lock.hasWaiters() && pending.isHalfEmpty()) {
                // Wake blocked publishers once for much room, not for every free slot.
                lock.wake();
            }
            return to;
        }
    }

    /**
     * Delivers a batch. Its undelivered messages are put back, or handed over if the subscription
     * has ended, and their credit is refunded.
     *
     * @return the size of the batch, without the messages that the listener must not get
     */
    private int deliver(ListenerAdapter to, DeliveryBatch batch, DeliveryRecorder deliveries) {
        int spent = batch.count();
        delivery().deliver(to, batch, deliveries);
        int count = batch.count();
        List<UnifiedMessage> left = List.of();
        synchronized (lock) {
            if (batch.delivered() < count && lifecycle.isDrained()) {
                left = batch.undelivered();
            } else if (batch.delivered() < count) {
                pending.putBack(batch, lifecycle.terms());
            }
            if (batch.delivered() < spent) {
                lifecycle.refund(to, spent - batch.delivered());
            }

            batch.clear();
            lock.endDelivery();
        }
        lifecycle.handOver(left);
        return count;
    }

    private BatchDelivery delivery() {
        if (delivery == null) {
            delivery = new BatchDelivery(shared, lifecycle, lock, pending, dropping);
        }
        return delivery;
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

    /** Delivers one batch on this thread if that is allowed, and the rest on the executor. */
    private void start() {
        ListenerAdapter to = lifecycle.listener();
        boolean inline = bypass() != null || (to != null && to.isPrompt());
        if (!inline || deliverInline()) {
            resume(this);
        }
    }

    /* Returns whether there is more to do. */
    private boolean deliverInline() {
        DeliveryBatch batch = delivery().inlineBatch();
        ListenerAdapter to = take(batch, false);
        if (to != null) {
            deliver(to, batch, delivery().inlineRecorder());
        }
        return hasMoreOrStops();
    }

    @Override
    public boolean resume(Runnable task) {
        ListenerAdapter to = lifecycle.listener();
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
                                + LogText.of(lifecycle.id())
                                + "'; trying again",
                        e);
            }
            shared.platform.timers().schedule(RETRY, this::wake);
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
                    int count = deliver(to, batch, deliveries);
                    // Giving way has not paid if it brought a single message.
                    frequent &= delivered == 0 || count > 1;
                    delivered += count;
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
}
