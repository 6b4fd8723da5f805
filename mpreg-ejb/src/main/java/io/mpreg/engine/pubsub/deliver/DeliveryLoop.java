package io.mpreg.engine.pubsub.deliver;

import io.mpreg.api.MpregException;
import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PersistentMessages;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.spi.DurableStore;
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
    private final Outflow outflow;

    /** Starts the loop. Allocated once, because it is deferred for many messages. */
    final Runnable starter = this::start;

    // What goes straight to a listener; of the one whom the subscription told to begin. Made when
    // it is needed, since many subscriptions are idle.
    private @Nullable DeliveryBatch prompt;
    private @Nullable DeliveryRecorder prompted;

    DeliveryLoop(ExchangeContext hub, Subscriber subscriber, Outflow outflow) {
        this.hub = hub;
        this.subscriber = subscriber;
        this.outflow = outflow;
    }

    /**
     * Takes a message that need not wait, to be delivered by {@link #run}; false if there is no
     * room.
     */
    boolean pass(UnifiedMessage message) {
        return prompt().add(message);
    }

    /** Begins to deliver. */
    private void start() {
        ListenerAdapter to = subscriber.listener();
        DeliveryBatch passed = prompt;
        boolean here =
                passed != null && passed.count() > 0
                        || to != null && to.isPrompt() && !readsStore();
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
                    if (message.payload() != DurableStore.SPILLED || custody == null) {
                        return message;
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
        ListenerAdapter to = outflow.take(batch, TURN);
        if (to != null) {
            deliver(to, batch, prompted());
            finish(batch, to);
        }
        return outflow.rest();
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
        ListenerAdapter to = subscriber.listener();
        try {
            if (to != null) {
                to.executor().execute(task);
                return true;
            }
            return outflow.rest() && resume(task);
        } catch (RuntimeException e) {
            outflow.giveUp();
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
                ListenerAdapter to = outflow.take(batch, left);
                if (to != null) {
                    deliver(to, batch, deliveries);
                    left -= batch.count();
                    finish(batch, to);
                } else if ((round == 0 && TURN - left < BUSY) || !more()) {
                    if (!outflow.rest()) {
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
        return outflow.rest();
    }

    /* Publishers that are at work send the next message sooner than another thread could wake up. */
    private boolean more() {
        outflow.lookOut();
        for (int look = 0; look < LOOKS; look++) {
            if (outflow.hasMore()) {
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

    private void finish(DeliveryBatch batch, ListenerAdapter to) {
        List<UnifiedMessage> left = outflow.finish(batch, to, subscriber.terms());
        Subscriptions.handOver(hub, subscriber, left);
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
        int done = to.deliver(batch, deliveries, () -> subscriber.isFor(to));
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
}
