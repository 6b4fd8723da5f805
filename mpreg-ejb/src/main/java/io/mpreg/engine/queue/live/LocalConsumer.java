package io.mpreg.engine.queue.live;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.log.LogText;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.state.ConsumerEnd;
import io.mpreg.engine.queue.state.ConsumerGroup;
import io.mpreg.engine.queue.state.ConsumerIdKind;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.queue.state.ReadyCopies;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.time.Deadlines;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of a queue of this node: it takes deliveries from the queue when its executor has a
 * thread for it, a batch at a time, and brings them to the listener one by one.
 *
 * <p>Nothing is taken before there is a thread, so an executor that refuses loses nothing.
 */
public final class LocalConsumer implements Consumer, Runnable {

    /** What a consumer is at. */
    public enum Activity {
        /** It has a thread, or will get one. */
        BUSY,
        /** It waits for something to take. */
        IDLE,
        /** It waits until some of its deliveries are settled. */
        STALLED,
        /** It waits for its executor to take a task again. */
        REFUSED
    }

    private static final Logger LOG = System.getLogger(LocalConsumer.class.getName());
    private static final int BATCH = 32;
    private static final int TURN = 1024;
    private static final int SAMPLED = 15;
    private static final int MOST_CREDIT = 1 << 20;

    public final LiveQueue live;
    final Map<String, String> details;
    private final String id;
    private final ConsumerName receiver;
    private final ConsumerIdKind identity;
    private final ConsumerSpec spec;
    private final ClientContext context;
    private final Completions completions;
    private final Type type;
    private final DeliveryListener<Object> listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    // Guarded by the queue's lock.
    public final ReadyCopies line;
    final ArrayDeque<LocalDelivery> urgent = new ArrayDeque<>(0);
    public final Set<Copy.Directed> copies = new HashSet<>(0);
    public final ConsumerGroup group;
    public Activity activity = Activity.BUSY;
    public int unsettled;
    public volatile boolean gone;

    /** Of one that has gone: whether what is for it in particular waits for it. */
    public boolean mayReturn;

    private int limit;

    /** Since when it could take a message if there were one, by the time in queues. */
    private volatile long ready;

    // Of the one task that delivers.
    private final LocalDelivery[] batch = new LocalDelivery[BATCH];
    private final ReadAhead ahead;
    private int handed;
    private final Object quiet = new Object();
    private final Runnable waking = () -> hand(this);
    private @Nullable Thread runner;

    LocalConsumer(
            LiveQueue live,
            ConsumerGroup group,
            String id,
            ConsumerSpec spec,
            Client client,
            Type type,
            DeliveryListener<Object> listener) {
        this.live = live;
        this.group = group;
        this.id = id;
        this.receiver = new ConsumerName(spec.group().orElse(""), id);
        this.identity = spec.id().map(ConsumerIdKind::of).orElse(ConsumerIdKind.NONE);
        this.spec = spec;
        this.context = client.context();
        this.completions = client.completions();
        this.type = type;
        this.listener = listener;
        this.line = new ReadyCopies(QueueState.byPriority(live.settings()));
        int asked = spec.prefetch() > 0 ? spec.prefetch() : live.hub().settings.prefetch();
        this.limit = Math.min(asked, ConsumerSpec.MOST_PREFETCH);
        this.ahead = new ReadAhead(live.hub(), BATCH);
        this.ready = live.hub().now();
        this.details = Map.of("queue", live.name(), "consumer", id);
    }

    /**
     * For whom a consumer works.
     *
     * @param context on whose behalf
     * @param completions shows outcomes to it
     */
    public record Client(ClientContext context, Completions completions) {}

    @Override
    public String id() {
        return id;
    }

    public boolean isExclusive() {
        return spec.exclusive();
    }

    /** By what it is told from other consumers. */
    public ConsumerName receiver() {
        return receiver;
    }

    /** Whether it may come back. */
    public ConsumerIdKind identity() {
        return identity;
    }

    @Override
    public String queue() {
        return live.name();
    }

    @Override
    public void request(int deliveries) {
        if (deliveries < 1) {
            throw MpregRequestException.field("n", "it must be at least 1, was " + deliveries);
        }
        live.request(this, deliveries);
    }

    @Override
    public void close() {
        end(ConsumerEnd.CLOSED);
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended;
    }

    /** Ends it, and waits a bounded time for its listener. */
    public void end(ConsumerEnd how) {
        live.detach(this, how);
        awaitListener();
        ended.complete(null);
    }

    /** Ends it because its queue was deleted. */
    public void deleted() {
        live.detach(this, ConsumerEnd.DELETED);
        awaitListener();
        MpregException why =
                MpregException.of(
                        ErrorCode.NOT_FOUND,
                        "queue '" + queue() + "' was deleted, and with it consumer '" + id + "'",
                        Map.of("queue", queue(), "consumer", id));
        Runnable tell = () -> ended.completeExceptionally(why);
        try {
            context.callbacks().execute(tell);
        } catch (RuntimeException e) {
            // Its application takes no more tasks.
            tell.run();
        }
    }

    /** Keeps a message for it that cannot wait; under the queue's lock. */
    void hold(LocalDelivery delivery) {
        urgent.addLast(delivery);
        live.hub().urgent.force(LocalDelivery.held(delivery.content()));
    }

    /** The next message that cannot wait; under the queue's lock. */
    public @Nullable LocalDelivery pollUrgent() {
        LocalDelivery next = urgent.pollFirst();
        if (next != null) {
            QueueContext hub = live.hub();
            hub.urgent.release(LocalDelivery.held(next.content()));
            hub.urgentBooked.adjustTo(hub.urgent.taken());
        }
        return next;
    }

    /** It can take a message from now on. */
    public void ready() {
        ready = live.hub().now();
    }

    /** How many more deliveries it may have; under the queue's lock. */
    public int credit() {
        return limit - unsettled;
    }

    void allow(int more) {
        limit = (int) Math.min(MOST_CREDIT, (long) limit + more);
    }

    public boolean hasRoomNow() {
        return urgent.size() < limit;
    }

    public <T> CompletionStage<T> forApplication(CompletableFuture<T> outcome) {
        return completions.forApplication(outcome);
    }

    /** Gives the consumer a thread, soon; called without locks. */
    public void wake() {
        live.hub().batches.wake(waking);
    }

    private boolean hand(Runnable turn) {
        try {
            context.callbacks().execute(turn);
            return true;
        } catch (RuntimeException e) {
            // Servers refuse in different ways.
            live.refused(this);
            return false;
        }
    }

    @Override
    public void run() {
        NextTurn next;
        do {
            if (!deliverSome()) {
                return;
            }
            next = new NextTurn(this);
        } while (hand(next) && next.cameBack());
    }

    /* False if there is nothing to deliver at present. */
    private boolean deliverSome() {
        for (int left = TURN; left > 0; ) {
            int count = live.take(this, batch);
            if (count == 0) {
                return false;
            }
            setRunner(Thread.currentThread());
            try {
                ahead.read(batch, count);
                for (int i = 0; i < count; i++) {
                    LocalDelivery delivery = batch[i];
                    if (!delivery.settled && !gone) {
                        deliver(delivery, i == 0);
                    }
                }
            } finally {
                ahead.done();
                setRunner(null);
            }
            left -= count;
            ready();
        }
        return true;
    }

    private void setRunner(@Nullable Thread thread) {
        synchronized (quiet) {
            runner = thread;
            if (gone && thread == null) {
                quiet.notifyAll();
            }
        }
    }

    /* Those behind the first of a batch wait for the listener, not for the queue. */
    private void deliver(LocalDelivery delivery, boolean first) {
        MessageContent content;
        try {
            content = delivery.content();
        } catch (MpregException e) {
            LOG.log(
                    Logger.Level.WARNING,
                    "message " + delivery.messageId() + " is unreadable",
                    LogText.of(e));
            live.settlements().unreadable(delivery, reason(e));
            return;
        }
        delivery.handedAt = live.hub().platform.clock().nanos();
        if (gone) {
            // Whoever ended it may have taken the delivery for one that the listener has.
            live.giveBack(delivery);
            return;
        }
        long waited =
                first
                        ? delivery.waited(delivery.handedAt / QueueContext.NANOS_PER_MILLI, ready)
                        : -1;
        live.hub().events.delivered(live.topics(), delivery, content, waited);
        // Tells the router now and then how long messages take.
        if ((handed++ & SAMPLED) == 0 && waited >= 0) {
            live.hub().router.measured(TrafficClass.QUEUE, waited);
        }
        try {
            delivery.body(body(content.payload()));
        } catch (RuntimeException e) {
            String code = e instanceof MpregException known ? known.code().id() : "";
            live.settlements()
                    .unreadable(
                            delivery,
                            (code.isEmpty() ? ErrorCode.CONVERSION.id() : code) + ": " + reason(e));
            return;
        }
        Object before = Correlation.enter(QueueEvents.correlation(content, delivery.messageId()));
        try {
            listener.onDelivery(delivery);
            if (spec.autoAck()) {
                live.settlements().acknowledge(delivery);
            }
        } catch (Throwable e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            LOG.log(
                    Logger.Level.DEBUG,
                    "consumer '" + LogText.of(id) + "' refuses a message",
                    LogText.of(e));
            live.settlements().refuse(delivery, Refusal.requeue(reason(e)));
        } finally {
            Correlation.leave(before);
        }
    }

    private @Nullable Object body(Payload payload) {
        return type == Payload.class ? payload : context.codec().decode(payload, type);
    }

    private static String reason(Throwable e) {
        String message = e.getMessage();
        return message == null || message.isEmpty() ? e.getClass().getName() : message;
    }

    private void awaitListener() {
        long end = Deadlines.after(live.hub().now(), live.hub().settings.quietTime());
        boolean interrupted = false;
        synchronized (quiet) {
            while (runner != null && runner != Thread.currentThread()) {
                long left = end - live.hub().now();
                if (left <= 0) {
                    LOG.log(
                            Logger.Level.WARNING,
                            "the listener of consumer ''{0}'' is still at work after its end",
                            LogText.of(id));
                    break;
                }
                try {
                    quiet.wait(left);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A turn after a turn; an executor that runs tasks at once must not nest them. */
    private static final class NextTurn implements Runnable {
        private final LocalConsumer consumer;
        private final Thread from = Thread.currentThread();
        private boolean handed;
        private boolean back;

        NextTurn(LocalConsumer consumer) {
            this.consumer = consumer;
        }

        @Override
        public void run() {
            if (Thread.currentThread() == from && !handed) {
                back = true;
            } else {
                consumer.run();
            }
        }

        /** Whether the executor ran this at once, so that everything is still to be done. */
        boolean cameBack() {
            handed = true;
            return back;
        }
    }
}
