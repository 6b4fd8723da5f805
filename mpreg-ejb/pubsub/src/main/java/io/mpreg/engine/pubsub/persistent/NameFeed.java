package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Guarantee;
import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.deliver.SubscriberLock;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues;
import io.mpreg.engine.queue.spi.client.SubscriptionQueues.Retries;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.topic.Rejection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of a name's queue, which passes the deliveries to its listener within the listener's
 * credit. A message is acknowledged when the listener has returned; a guaranteed one for a session,
 * when the client has acknowledged its mark.
 *
 * <p><b>Threads.</b> Thread-safe. The listener runs on its executor, and neither it nor the queue
 * is called under the lock.
 */
final class NameFeed implements CooperativeTask {

    /** The messages that a listener in the JVM handles before they are acknowledged. */
    private static final int LISTENER_BATCH = 16;

    private static final int BATCHES_PER_TURN = 16;
    private static final Duration RETRY = Duration.ofMillis(250);

    /** The time for which a client that has unsubscribed can still acknowledge. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    final PersistentName name;
    final ConsumerSharing tenancy;

    private final ExchangeContext shared;
    private final SubscriptionQueues queues;
    private final NameDirectory directory;
    private final Consumer<NameFeed> unseated;
    private final SubscriberLock lock;

    // Changed under the lock.
    private volatile String queue;
    private volatile NodeConsumer consumer;
    private volatile @Nullable ListenerAdapter listener;
    private volatile SubscriptionTerms terms;

    /** True while a replacement changes the queue's terms ahead of this feed's. */
    private volatile boolean changing;

    private volatile boolean skipping;

    // Guarded by the lock.
    private NameWindow window = new NameWindow();
    private long credit;
    private boolean open;
    private boolean running;
    private boolean lingering;
    private boolean released;

    /**
     * Attaches to a queue, or throws its refusal. Nothing is delivered before {@link #open}.
     *
     * @param unseated told if another instance of the application has taken the queue
     */
    NameFeed(
            ExchangeContext shared,
            SubscriptionQueues queues,
            NameDirectory directory,
            String queue,
            SubscribeRequest request,
            Consumer<NameFeed> unseated) {
        this.shared = shared;
        this.queues = queues;
        this.unseated = unseated;
        this.directory = directory;
        this.queue = queue;
        this.name = request.name();
        this.tenancy = request.tenancy();
        this.listener = request.listener();
        this.terms = request.terms();
        this.lock = new SubscriberLock(shared.platform.clock());
        this.consumer = attach(queue, request.listener());
        directory.add(this);
        consumer.ended().whenComplete((none, failure) -> consumerEnded(failure));
    }

    private NodeConsumer attach(String at, ListenerAdapter to) {
        return queues.attach(
                at, to.id(), tenancy, Retries.of(to.retries(), to.setsAside()), this::received);
    }

    private void consumerEnded(@Nullable Throwable failure) {
        if (failure != null && NameErrors.isByInstance(failure) && listener != null) {
            unseated.accept(this);
        } else {
            end(failure == null ? null : Futures.unwrap(failure));
        }
    }

    /** Goes on at another queue after the consumer has ended, or throws that queue's refusal. */
    void moveTo(String other) {
        ListenerAdapter to = listener;
        if (to == null) {
            return;
        }
        NodeConsumer next = attach(other, to);
        boolean moves;
        synchronized (lock) {
            moves = !released;
            if (moves) {
                directory.remove(this);
                queue = other;
                consumer = next;
                window = new NameWindow();
                directory.add(this);
            }
        }
        if (moves) {
            next.ended().whenComplete((none, failure) -> consumerEnded(failure));
            wake();
        } else {
            next.end(ConsumerEnd.LOST);
        }
    }

    String queue() {
        return queue;
    }

    @Nullable ListenerAdapter listener() {
        return listener;
    }

    SubscriptionTerms terms() {
        return terms;
    }

    /** Returns the number of messages that this feed has. */
    int held() {
        synchronized (lock) {
            return window.waiting() + window.marked();
        }
    }

    /** Starts the deliveries to the present listener, and returns the number that waited here. */
    int open(NameStart start) {
        int waiting;
        synchronized (lock) {
            window.begin(start);
            waiting = window.waiting();
            credit = terms.credit();
            open = true;
        }
        wake();
        return waiting;
    }

    /**
     * Gives the place of a listener to one that {@link #open} starts. The new one gets what was not
     * acknowledged, unless its client goes on to handle that. The former one learns nothing yet.
     *
     * @param define makes the queue collect for the new listener
     * @return false if the former listener has ended
     */
    boolean replace(ListenerAdapter from, SubscribeRequest request, Runnable define) {
        changing = true;
        try {
            define.run();
            return replace(from, request);
        } finally {
            changing = false;
            directory.reviewLater(this);
        }
    }

    private boolean replace(ListenerAdapter from, SubscribeRequest request) {
        synchronized (lock) {
            if (listener != from) {
                return false;
            }
            listener = request.listener();
            terms = request.terms();
            open = false;
            if (!from.isBatched()) {
                lock.awaitQuiet(shared.settings.quietTime());
            }
            if (!request.listener().continues()) {
                window.recall();
            }
        }
        return true;
    }

    /**
     * Ends a sharer whose queue collects for other terms, so that it discards no message of theirs.
     */
    void review() {
        if (!changing && directory.isOutdated(this, terms)) {
            end(NameErrors.taken(name));
        } else {
            wake();
        }
    }

    /** Grants credit, if the listener is still the current one. */
    void request(ListenerAdapter by, int messages) {
        synchronized (lock) {
            grant(by, messages);
        }
        wake();
    }

    private void grant(ListenerAdapter to, int messages) {
        if (listener == to && credit != SubscriptionTerms.UNLIMITED) {
            credit += messages;
        }
    }

    /** Ends the message with a mark and those before it; an unknown mark has no effect. */
    void acknowledge(long mark) {
        List<NodeDelivery> done;
        synchronized (lock) {
            done = window.removeThrough(mark);
        }
        settle(done);
        releaseIfIdle();
    }

    /** Rejects the message with a mark, and ends those before it; false for an unknown mark. */
    boolean reject(long mark, Rejection rejection) {
        List<NodeDelivery> through;
        synchronized (lock) {
            through = window.removeThrough(mark);
        }
        if (through.isEmpty()) {
            return false;
        }
        settle(through.subList(0, through.size() - 1));
        var unused =
                through.get(through.size() - 1).reject(rejection.refusal(), rejection.exception());
        synchronized (lock) {
            window.dropVoidMarks();
        }
        wake();
        releaseIfIdle();
        return true;
    }

    long validMarkAfter(long mark) {
        synchronized (lock) {
            return window.validMarkAfter(mark);
        }
    }

    /** Gives the message with a mark back to the queue, because the client cannot decode it. */
    void unreadable(long mark, String error) {
        Optional<NameWindow.Item> item;
        synchronized (lock) {
            item = window.withMark(mark);
        }
        item.ifPresent(found -> keepUnreadable(found, error));
    }

    /* A coalesced value must not come after the one that has replaced it. */
    private boolean keepUnreadable(NameWindow.Item item, String error) {
        if (item.message().guarantee() == Guarantee.FIRE_AND_FORGET || terms.coalesceBy() != null) {
            return false;
        }
        skipping = true;
        var unused = item.delivery().nack(UnreadablePayload.refusal(error));
        return true;
    }

    /**
     * Returns whether the queue may keep messages from this feed that its listener could not
     * decode.
     */
    boolean isSkipping() {
        return skipping;
    }

    /* A message whose acknowledgement fails comes again. */
    private static void settle(List<NodeDelivery> done) {
        var unused = NodeDelivery.ackAll(done);
    }

    private void received(NodeDelivery delivery) {
        UnifiedMessage message =
                QueuedPublication.message(
                        shared,
                        delivery.messageId(),
                        new MessageContent(
                                delivery.topic(), delivery.headers(), delivery.payload()));
        synchronized (lock) {
            if (!released) {
                window.add(delivery, message);
            }
        }
        wake();
    }

    private boolean delivers() {
        return open && listener != null && credit > 0 && !directory.isOutdated(this, terms);
    }

    /** Asks the queue for more, and starts a run if one is needed. */
    private void wake() {
        int more;
        boolean starts;
        synchronized (lock) {
            boolean delivers = delivers();
            more = delivers ? window.ask(credit) : 0;
            starts = delivers && !running && window.waiting() > 0;
            running |= starts;
        }
        if (more > 0) {
            consumer.request(more);
        }
        if (starts) {
            resume(this);
        }
    }

    @Override
    public boolean resume(Runnable task) {
        ListenerAdapter to = listener;
        try {
            if (to != null) {
                to.executor().execute(task);
                return true;
            }
        } catch (RuntimeException e) {
            NameErrors.warnOfNoThread(shared, name, e);
            shared.platform.timers().schedule(RETRY, this::wake);
        }
        synchronized (lock) {
            running = false;
        }
        return false;
    }

    @Override
    public boolean step() {
        try {
            return deliverSome();
        } catch (RuntimeException | Error e) {
            // The window may lack a delivery now. The queue has them all for the next subscriber.
            NameErrors.warnOfFailure(name, e);
            end(e);
            return false;
        }
    }

    private boolean deliverSome() {
        DeliveryRecorder deliveries = new DeliveryRecorder(shared.events);
        for (int i = 0; i < BATCHES_PER_TURN; i++) {
            NameBatch batch = take();
            if (batch == null) {
                return false;
            }
            try {
                batch.deliver(deliveries, () -> listener == batch.to, this::keepUnreadable);
                settle(batch.done());
                batch.rejectFailed();
                directory.find(queue).ifPresent(batch::reportExpired);
            } finally {
                finish(batch);
            }
        }
        return true;
    }

    /** Returns the next batch, or null at the end of the run. */
    private @Nullable NameBatch take() {
        synchronized (lock) {
            ListenerAdapter to = listener;
            running = delivers() && window.waiting() > 0;
            if (to == null || !running) {
                return null;
            }
            NameBatch batch = new NameBatch(shared, to, terms);
            batch.fill(
                    window,
                    Math.min(credit, to.isBatched() ? DeliveryBatch.MAX_MESSAGES : LISTENER_BATCH));
            grant(to, -batch.count());
            lock.beginDelivery();
            return batch;
        }
    }

    private void finish(NameBatch batch) {
        synchronized (lock) {
            List<NameWindow.Item> left = batch.undelivered();
            window.putBack(left);
            grant(batch.to, left.size());
            if (batch.to.hasStopped() && listener == batch.to) {
                open = false;
            }
            lock.endDelivery();
        }
        wake();
        releaseIfIdle();
    }

    /**
     * Detaches a listener at its owner's request. Waits for a running call unless it takes batches.
     *
     * @return false if it was not the current listener
     */
    boolean unsubscribe(ListenerAdapter from) {
        boolean stuck;
        boolean lingers;
        synchronized (lock) {
            if (listener != from) {
                return false;
            }
            listener = null;
            lingering = from.mayAcknowledge() && window.marked() > 0;
            lingers = lingering;
            stuck = !from.isBatched() && !lock.awaitQuiet(shared.settings.quietTime());
        }
        from.end(null);
        if (lingers) {
            shared.platform
                    .timers()
                    .schedule(LINGER, () -> shared.platform.workers().execute(this::release));
        }
        if (stuck) {
            release();
        } else {
            releaseIfIdle();
        }
        return true;
    }

    /**
     * Ends the feed on the node's decision, after a running call.
     *
     * @param cause the failure of the consumer; null if the node stops
     */
    void end(@Nullable Throwable cause) {
        ListenerAdapter from = vacate();
        if (from != null) {
            from.end(cause == null ? null : NameErrors.ofEnd(shared, name, from, cause));
        }
    }

    /**
     * Ends the consumer after a running call, and returns the listener, which learns nothing yet.
     */
    @Nullable ListenerAdapter vacate() {
        ListenerAdapter from;
        synchronized (lock) {
            from = listener;
            listener = null;
            if (!released) {
                lock.awaitQuiet(shared.settings.quietTime());
            }
        }
        release();
        return from;
    }

    private void releaseIfIdle() {
        synchronized (lock) {
            if (listener != null || lock.isDelivering() || (lingering && window.marked() > 0)) {
                return;
            }
        }
        release();
    }

    /**
     * Ends the consumer, whose unsettled deliveries return to the queue. The listener learns
     * nothing of it.
     */
    void release() {
        synchronized (lock) {
            if (released) {
                return;
            }
            listener = null;
            released = true;
            window.clear();
        }
        directory.remove(this);
        consumer.end(ConsumerEnd.LOST);
    }
}
