package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.route.UnifiedMessage;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Brings the messages of one subscription to its listener, on the listener's executor: one task at
 * a time, which takes what waits in batches and gives way to others now and then. A listener that
 * takes messages on any thread gets what is there on the publisher's.
 *
 * <p><b>Threads.</b> {@link #run} is called once for each time that the subscription says that it
 * is to begin; everything else happens on the listener's executor.
 */
final class DeliveryLoop implements CooperativeTask {

    /** One message in 64 is measured. */
    private static final int SAMPLED = 63;

    private static final Logger LOG = System.getLogger(DeliveryLoop.class.getName());

    /** How many messages are delivered before the time is looked at. */
    private static final int TURN = 1024;

    /** How long others wait for the thread, if the messages are so quick; and how many turns. */
    private static final long NANOS = 5_000_000;

    private static final int TURNS = 16;

    /** After how many messages in a turn it is worth while to look out for more. */
    private static final int BUSY = 64;

    /** How often to look: some tens of microseconds, which is less than a thread takes to wake. */
    private static final int LOOKS = 1_000;

    /** How long a busy courier lets messages gather: a few microseconds. */
    private static final int GATHERING = 200;

    private static final Duration RETRY = Duration.ofMillis(250);

    private final ExchangeContext hub;
    private final Subscriber subscriber;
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

    /** Starts the loop. Allocated once, because it is deferred for many messages. */
    final Runnable starter = this::start;

    // What goes straight to a listener; of the one whom the subscription told to begin. Made when
    // it is needed, since many subscriptions are idle.
    private @Nullable DeliveryBatch prompt;
    private @Nullable DeliveryRecorder prompted;

    DeliveryLoop(
            ExchangeContext hub,
            Subscriber subscriber,
            SubscriberLock lock,
            PendingMessages stock,
            long credit) {
        this.hub = hub;
        this.subscriber = subscriber;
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

    /** Opens the bypass with a message if its rule allows that; the caller then starts the loop. */
    boolean openBypass(UnifiedMessage message) {
        ListenerAdapter to = outlet;
        if (to == null
                || !BufferBypass.applies(
                        !scheduled && !opening, credit, stock, hub.sequencer, to)) {
            return false;
        }
        if (bypass == null) {
            bypass = new BufferBypass(prompt());
        }
        bypass.open(message, to, credit);
        runner = Thread.currentThread();
        scheduled = true;
        return true;
    }

    // ---- without the lock

    /** The way past the mailbox that the calling thread has begun; null if it has not. */
    private @Nullable BufferBypass bypass() {
        BufferBypass open = bypass;
        return open != null && open.isMine() ? open : null;
    }

    /** Adds a message to the calling thread's open bypass; returns false if that is impossible. */
    boolean addToBypass(UnifiedMessage message) {
        BufferBypass open = bypass();
        return open != null && !ended && open.add(message);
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
    private @Nullable ListenerAdapter take(DeliveryBatch batch, int most) {
        synchronized (lock) {
            BufferBypass past = bypass();
            if (past != null) {
                spend(batch.count());
                return past.close();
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
    private void finish(DeliveryBatch batch, ListenerAdapter to) {
        List<UnifiedMessage> left = List.of();
        synchronized (lock) {
            stock.delivered(batch);
            int rest = batch.count() - batch.delivered();
            if (rest > 0 && drained) {
                left = batch.undelivered();
            } else if (rest > 0) {
                stock.putBack(batch, subscriber.terms());
                allow(outlet == to ? rest : 0);
            }
            batch.clear();
            runner = null;
            lock.wake();
        }
        subscriber.handOver(left);
    }

    /** Ends a run of deliveries, unless there is more; returns whether there is. */
    private boolean hasMoreOrStops() {
        synchronized (lock) {
            scheduled = isDeliverable();
            stock.trim();
            return scheduled;
        }
    }

    /** Begins to deliver. */
    private void start() {
        ListenerAdapter to = outlet;
        boolean here = bypass() != null || (to != null && to.isPrompt() && !readsStore());
        if (!here || deliverPromptly()) {
            resume(this);
        }
    }

    /* Whether publishers would have to wait for a disk. */
    private boolean readsStore() {
        PersistentMessages custody = subscriber.persistence();
        return custody != null && custody.spilledBytes() > 0;
    }

    /* Gets the payloads that only the store has. What cannot be read stays there. */
    private void fetch(ListenerAdapter to, DeliveryBatch batch) {
        PersistentMessages custody = subscriber.persistence();
        int before = batch.count();
        batch.replaceAll(
                message -> {
                    if (!DurableStore.isSpilled(message)) {
                        return message;
                    }
                    if (custody == null) {
                        to.unreadable(
                                message,
                                MpregException.of(
                                        ErrorCode.STORAGE,
                                        "the payload is no longer in the store"));
                        return null;
                    }
                    try {
                        return custody.fetch(message);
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
    private boolean deliverPromptly() {
        DeliveryBatch batch = prompt();
        ListenerAdapter to = take(batch, TURN);
        if (to != null) {
            deliver(to, batch, prompted());
            finish(batch, to);
        }
        return hasMoreOrStops();
    }

    private DeliveryBatch prompt() {
        DeliveryBatch made = prompt;
        if (made == null) {
            made = new DeliveryBatch();
            prompt = made;
        }
        return made;
    }

    private DeliveryRecorder prompted() {
        DeliveryRecorder made = prompted;
        if (made == null) {
            made = new DeliveryRecorder(hub.events);
            prompted = made;
        }
        return made;
    }

    @Override
    public boolean resume(Runnable task) {
        ListenerAdapter to = outlet;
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
            if (hub.events.warnings.allows()) {
                LOG.log(
                        Logger.Level.WARNING,
                        "no thread for the listener of subscription '"
                                + LogText.of(subscriber.id())
                                + "'; trying again",
                        e);
            }
            hub.platform.timers().schedule(RETRY, subscriber::wake);
        }
        return false;
    }

    @Override
    public boolean step() {
        DeliveryBatch batch = new DeliveryBatch();
        DeliveryRecorder deliveries = new DeliveryRecorder(hub.events);
        long end = 0;
        for (int round = 0; round < TURNS; round++) {
            int left = TURN;
            while (left > 0) {
                ListenerAdapter to = take(batch, left);
                if (to != null) {
                    deliver(to, batch, deliveries);
                    left -= batch.count();
                    finish(batch, to);
                } else if ((round == 0 && TURN - left < BUSY) || !more()) {
                    if (!hasMoreOrStops()) {
                        return false;
                    }
                }
            }
            long now = hub.platform.clock().nanos();
            end = round == 0 ? now + NANOS : end;
            if (now - end >= 0) {
                break;
            }
        }
        return hasMoreOrStops();
    }

    /* Publishers that are at work send the next message sooner than another thread could wake up. */
    private boolean more() {
        synchronized (lock) {
            lookingOut = !isDeliverable();
        }
        for (int look = 0; look < LOOKS; look++) {
            if (!lookingOut) {
                gather();
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    /*
     * Where one message comes others follow: to take each by itself would have publishers and courier
     * fight for the lock.
     */
    private static void gather() {
        for (int look = 0; look < GATHERING; look++) {
            Thread.onSpinWait();
        }
    }

    private void deliver(ListenerAdapter to, DeliveryBatch batch, DeliveryRecorder deliveries) {
        if (batch.hasDeadlines()) {
            subscriber.expire(batch, to);
        }
        if (batch.hasSpilled()) {
            fetch(to, batch);
        }
        measure(batch);
        deliveries.begin(batch.count());
        boolean veiled = subscriber.terms().patterns().seesControl() && to.isRestricted();
        if (veiled) {
            batch.redact(to::view);
        }
        int done = to.deliver(batch, deliveries, () -> isFor(to));
        batch.unredact();
        deliveries.end();
        batch.delivered(done);
    }

    /** Tells the router now and then how long messages take. */
    private void measure(DeliveryBatch batch) {
        if (batch.count() == 0 || batch.isReplayed(0)) {
            return;
        }
        UnifiedMessage first = batch.get(0);
        if ((first.id().low() & SAMPLED) == 0) {
            hub.router.measured(
                    TrafficClass.of(InterestKind.SUBSCRIPTION, first.topic()),
                    Math.max(0, hub.platform.clock().millis() - first.timestamp()));
        }
    }

    /** Returns whether messages still go to this listener. */
    boolean isFor(ListenerAdapter to) {
        return !ended && outlet == to;
    }
}
