package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.backlog.Sequencer;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.UnifiedMessage;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What leaves the stock of one subscription: where it goes, how much may go, and whether a run of
 * deliveries is under way.
 *
 * <p><b>Threads.</b> Guarded by the lock of the subscription, which the methods take that a {@link
 * DeliveryLoop} calls. The volatile fields are read without.
 */
final class Outflow {

    private final SubscriberLock lock;
    private final PendingMessages stock;

    /** Where messages go; null while nobody listens. */
    volatile @Nullable ListenerAdapter outlet;

    volatile boolean ended;
    private volatile boolean lookingOut;

    // Guarded by the lock.
    private long credit;

    /** Whether another listener is about to come. */
    private boolean changing;

    private boolean opening = true;
    private boolean scheduled;
    private boolean drained;
    private @Nullable Thread runner;

    /** Made for the first message that goes past the mailbox. */
    private @Nullable BufferBypass bypass;

    Outflow(SubscriberLock lock, PendingMessages stock, long credit) {
        this.lock = lock;
        this.stock = stock;
        this.credit = credit;
    }

    // ---- under the lock

    /** Whether nothing is delivered before {@link #open}. */
    boolean isOpening() {
        return opening;
    }

    void open() {
        opening = false;
    }

    /**
     * Turns to another listener.
     *
     * @param allowed how many messages that one allows
     * @param waits whether it gets nothing before {@link #open}
     */
    void turnTo(ListenerAdapter to, long allowed, boolean waits) {
        outlet = to;
        changing = false;
        credit = allowed;
        opening |= waits;
    }

    /**
     * Leaves the listener.
     *
     * @param forAnother whether another one is about to come
     */
    void leave(boolean forAnother) {
        outlet = null;
        changing = forAnother;
    }

    /** Whether nobody listens, for some time. */
    boolean isAway() {
        return outlet == null && !changing;
    }

    void allow(int messages) {
        credit += credit == SubscriptionTerms.UNLIMITED ? 0 : messages;
    }

    /** Whether the calling thread is at work for the listener. */
    boolean isMine() {
        return runner == Thread.currentThread();
    }

    /**
     * Waits until the listener is quiet, unless it is the one that waits.
     *
     * @return false if it was not within the time
     */
    boolean awaitQuiet(Duration time) {
        return isMine() || lock.await(time, () -> runner == null);
    }

    /** Takes out what waits, for good: what comes back from the listener is handed on. */
    List<UnifiedMessage> drain() {
        drained = true;
        return stock.drain();
    }

    /** Whether a run of deliveries has to begin now. */
    boolean starts() {
        if (scheduled) {
            if (lookingOut) {
                lookingOut = false;
            }
            return false;
        }
        scheduled = isDeliverable();
        return scheduled;
    }

    private boolean isDeliverable() {
        return !stock.isEmpty() && credit > 0 && !ended && !opening && outlet != null;
    }

    /**
     * Lets a message go past the mailbox, if nothing waits there and its publisher's thread may
     * deliver it; a run of deliveries has to begin then.
     */
    boolean bypasses(UnifiedMessage message, DeliveryLoop courier, Sequencer sequencer) {
        ListenerAdapter to = outlet;
        if (scheduled
                || opening
                || to == null
                || credit <= 0
                || !stock.isIdle()
                || !sequencer.isHeld()
                || !to.isPrompt()) {
            return false;
        }
        if (bypass == null) {
            bypass = new BufferBypass(courier);
        }
        bypass.begin(message, to, credit);
        runner = Thread.currentThread();
        scheduled = true;
        return true;
    }

    // ---- without the lock

    /** The way past the mailbox that the calling thread has begun; null if it has not. */
    @Nullable BufferBypass bypass() {
        BufferBypass past = bypass;
        return past != null && past.isMine() ? past : null;
    }

    /** How many messages wait or are with the listener. */
    int load() {
        synchronized (lock) {
            return stock.size() + (runner == null ? 0 : 1);
        }
    }

    /**
     * Takes messages out, for their delivery; those that went past the mailbox are in the batch
     * already.
     *
     * @return where they go; null if there is nothing to do
     */
    @Nullable ListenerAdapter take(DeliveryBatch batch, int most) {
        synchronized (lock) {
            BufferBypass past = bypass();
            if (past != null) {
                spend(batch.count());
                return past.end();
            }
            ListenerAdapter to = outlet;
            if (to == null || !isDeliverable()) {
                return null;
            }
            runner = Thread.currentThread();
            stock.fill(batch, Math.min(credit, most));
            spend(batch.count());
            if (lock.hasWaiters() && stock.isHalfEmpty()) {
                // Publishers wake up to much room at once rather than to a little every time.
                lock.wake();
            }
            return to;
        }
    }

    private void spend(int messages) {
        credit -= credit == SubscriptionTerms.UNLIMITED ? 0 : messages;
    }

    /**
     * Ends the delivery of a batch.
     *
     * @param to where it went
     * @param terms what is wanted of the rest
     * @return what was not delivered and cannot be put back, because the subscription has ended
     */
    List<UnifiedMessage> finish(DeliveryBatch batch, ListenerAdapter to, SubscriptionTerms terms) {
        List<UnifiedMessage> left = List.of();
        synchronized (lock) {
            stock.delivered(batch);
            int rest = batch.count() - batch.delivered();
            if (rest > 0 && drained) {
                left = batch.undelivered();
            } else if (rest > 0) {
                stock.putBack(batch, terms);
                allow(outlet == to ? rest : 0);
            }
            batch.clear();
            runner = null;
            lock.wake();
        }
        return left;
    }

    /** Ends a run of deliveries, unless there is more; returns whether there is. */
    boolean rest() {
        synchronized (lock) {
            scheduled = isDeliverable();
            stock.trim();
            return scheduled;
        }
    }

    /** Ends a run of deliveries that found no thread. */
    void giveUp() {
        synchronized (lock) {
            scheduled = false;
        }
    }

    /** Asks to be told by {@link #hasMore} about the next message. */
    void lookOut() {
        synchronized (lock) {
            lookingOut = !isDeliverable();
        }
    }

    /** Whether something came since {@link #lookOut}. */
    boolean hasMore() {
        return !lookingOut;
    }
}
