package io.mpreg.engine.queue.live;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.concurrent.CooperativeTask;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.state.Candidate;
import io.mpreg.engine.queue.state.Candidate.Verdict;
import io.mpreg.engine.queue.state.Copy;
import io.mpreg.engine.queue.state.Crashes;
import io.mpreg.engine.queue.state.Dispatcher;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.queue.UnreadablePayload;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The task that takes batches of a consumer's deliveries on its executor, and passes them to the
 * listener one by one. It takes nothing until it has a thread, so a refused task loses no message.
 */
final class DeliveryTask implements CooperativeTask {

    private static final Logger LOG = System.getLogger(LocalConsumer.class.getName());
    private static final int BATCH = 32;
    private static final int DELIVERIES_PER_TURN = 1024;
    private static final int SAMPLED = 15;
    private static final long POSTPONE_MS = 5_000;

    private static final Duration MAX_WRITE_WAIT = Duration.ofMillis(250);

    private final LocalConsumer consumer;
    private final LiveQueue live;
    private final ClientContext context;
    private final Type type;
    private final DeliverySink<? super LocalDelivery> listener;
    private final boolean autoAck;
    private final SignalIds signalIds;

    // Used only within a turn.
    private final LocalDelivery[] batch = new LocalDelivery[BATCH];
    private final ReadAhead ahead;

    /** Null unless the listener takes blocks. */
    private final @Nullable BlockLoader blocks;

    private int handed;

    /** The deliveries at the start of the batch that an earlier turn has left. */
    private int deferred;

    /** True once a message that the selector could not read may be delivered. */
    private boolean verifies;

    private final Object quiet = new Object();

    @SuppressWarnings("UnnecessaryLambda") // Saves an allocation per wake-up.
    private final Runnable waking = () -> resume(this);

    private @Nullable Thread runner;

    DeliveryTask(LocalConsumer consumer, LocalConsumer.Request request) {
        this.consumer = consumer;
        this.signalIds = SignalIds.of(request.client().context().codec().edition(), request.spec());
        this.live = consumer.live;
        this.context = request.client().context();
        this.type = request.type();
        this.listener = request.listener();
        this.autoAck = request.spec().autoAck();
        this.ahead = new ReadAhead(live, BATCH);
        this.blocks = listener.leases().map(sink -> new BlockLoader(consumer, sink)).orElse(null);
    }

    void wake() {
        live.shared().batches.wake(waking);
    }

    @Override
    public boolean resume(Runnable turn) {
        try {
            context.callbacks().execute(turn);
            return true;
        } catch (RuntimeException e) {
            // The executor has refused the task. Each application server throws its own exception
            // type for that, so all are caught.
            live.refused(consumer);
            return false;
        }
    }

    @Override
    public boolean step() {
        for (int left = DELIVERIES_PER_TURN; left > 0; ) {
            boolean resumed = deferred > 0;
            int count = resumed ? deferred : live.take(consumer, batch);
            if (count == 0) {
                return false;
            }
            if (count == Dispatcher.GRANT_ENDED) {
                consumer.endGrant();
                return false;
            }
            if (count == Dispatcher.LOAD) {
                load(live.stream().orElseThrow());
                left -= BATCH;
                continue;
            }
            if (count == Dispatcher.SCAN) {
                left -= Math.max(1, scan());
                continue;
            }
            if (!resumed && consumer.options().pulls()) {
                consumer.granted(count);
            }
            CompletableFuture<?> wait = deliverBatch(count);
            if (wait != null) {
                var unused = wait.whenComplete((done, failure) -> wake());
                return false;
            }
            left -= count;
            consumer.markAvailable(live.shared().now());
        }
        return true;
    }

    private void load(LiveStream stream) {
        if (blocks != null) {
            setRunner(Thread.currentThread());
            try {
                if (blocks.deliver(stream)) {
                    consumer.markAvailable(live.shared().now());
                    return;
                }
            } finally {
                setRunner(null);
            }
        }
        stream.load(consumer);
    }

    /** Returns null, or the future that the rest of the batch has to wait for. */
    private @Nullable CompletableFuture<?> deliverBatch(int count) {
        deferred = 0;
        setRunner(Thread.currentThread());
        try {
            ahead.read(batch, count);
            for (int i = 0; i < count; i++) {
                LocalDelivery delivery = batch[i];
                CompletableFuture<?> wait = delivery.isWatched() ? admit(i, count) : null;
                if (wait != null) {
                    deferred = count - i;
                    System.arraycopy(batch, i, batch, 0, deferred);
                    return wait;
                }
                if (!delivery.isSettled() && !consumer.isGone()) {
                    deliver(delivery, i == 0);
                }
            }
            return null;
        } finally {
            ahead.done();
            setRunner(null);
        }
    }

    /*
     * For a message that may crash this node, stores a raised crash count before the listener runs,
     * because a crash leaves no time for that (see Crashes). Returns null to deliver at once, or a
     * future to wait for: the write, or a pause until the message may get its turn (see
     * SuspectTurns). The wait for the write is limited, so that a full disk does not stop the
     * deliveries.
     */
    private @Nullable CompletableFuture<?> admit(int index, int count) {
        WriteResult stored = new WriteResult();
        if (!live.call(stored, s -> admit(s.crashes(), index, count))) {
            return live.shared().workers.pause(Scheduler.POLL);
        }
        live.shared().store.drive();
        return stored.isDone()
                ? null
                : CompletableFuture.anyOf(stored, live.shared().workers.pause(MAX_WRITE_WAIT));
    }

    private boolean admit(Crashes crashes, int index, int count) {
        boolean admitted = crashes.admit(batch[index], live.shared().suspects);
        for (int i = index + 1; admitted && consumer.options().pulls() && i < count; i++) {
            crashes.admitAlong(batch[i], live.shared().suspects);
        }
        return admitted;
    }

    /** Shows the selector the next messages, and returns their number. */
    private int scan() {
        List<Candidate> batch = live.call(s -> s.dispatcher().beginScan(consumer));
        List<Verdict> verdicts =
                new ScanReader(live.shared().store, live.shared().readAhead)
                        .examine(batch, consumer.options().selector());
        verifies |= !live.call(s -> s.dispatcher().endScan(consumer, batch, verdicts));
        return batch.size();
    }

    private boolean isSelected(LocalDelivery delivery, MessageContent content) {
        Copy copy = delivery.copy();
        return consumer.options()
                .selector()
                .matches(copy.id(), copy.sentAt(), copy.terms().priority(), content.headers());
    }

    private void setRunner(@Nullable Thread thread) {
        synchronized (quiet) {
            runner = thread;
            if (consumer.isGone() && thread == null) {
                quiet.notifyAll();
            }
        }
    }

    /*
     * Only the first delivery of a batch is measured for latency. The later ones have also waited
     * for the listener, which is not the queue's delay.
     */
    private void deliver(LocalDelivery delivery, boolean first) {
        MessageContent content;
        try {
            content = delivery.content();
        } catch (MpregException e) {
            if (delivery.isLost(e)) {
                live.run(s -> s.streamFeeds().lost(delivery));
                return;
            }
            LOG.log(
                    Logger.Level.WARNING,
                    "message " + delivery.messageId() + " is unreadable",
                    LogText.of(e));
            if (e.code() == ErrorCode.STORAGE_CORRUPT) {
                live.settlements().damaged(delivery, LocalConsumer.reason(e));
            } else {
                live.run(s -> s.deliveries().postpone(delivery, POSTPONE_MS));
            }
            return;
        }
        if (verifies && delivery.hasCopy() && !isSelected(delivery, content)) {
            live.run(s -> s.deliveries().release(delivery));
            return;
        }
        delivery.handed(live.shared().platform.clock().nanos());
        if (consumer.isGone() || !live.shared().store.mayDeliver()) {
            // The consumer has ended, or this node may no longer be the leader, so the listener
            // must not run. A closing consumer leaves deliveries that are marked as handed over,
            // like this one, for its listener to settle. So return the message to the queue here.
            live.run(s -> s.deliveries().release(delivery));
            return;
        }
        long waited =
                first
                        ? delivery.waited(
                                delivery.handedAt() / QueueContext.NANOS_PER_MILLI,
                                consumer.availableSince())
                        : -1;
        live.shared().events.delivered(live.topics(), delivery, content, waited);
        // Sample the latency for the router.
        if ((handed++ & SAMPLED) == 0 && waited >= 0) {
            live.shared().router.measured(TrafficClass.QUEUE, (double) waited);
        }
        try {
            delivery.body(body(content.payload()));
        } catch (RuntimeException e) {
            live.settlements()
                    .reject(
                            delivery,
                            UnreadablePayload.refusal(e),
                            Optional.of(ExceptionText.of(e)));
            return;
        }
        Object before =
                Correlation.enter(
                        TraceScope.ofMessage(
                                QueueEvents.correlation(content, delivery.messageId()),
                                content.headers()));
        SignalIds.Call signals = signalIds.enter(delivery.messageId());
        try {
            listener.onDelivery(delivery);
            if (autoAck) {
                live.settlements().acknowledge(delivery);
            }
        } catch (Throwable e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            LOG.log(
                    Logger.Level.DEBUG,
                    "consumer '" + LogText.of(consumer.id()) + "' rejected a message",
                    LogText.of(e));
            if (live.shared().stopping.get()) {
                live.run(s -> s.deliveries().postpone(delivery, POSTPONE_MS));
            } else {
                live.settlements()
                        .reject(
                                delivery,
                                Refusal.requeue(LocalConsumer.reason(e)),
                                Optional.of(ExceptionText.of(e)));
            }
        } finally {
            SignalIds.leave(signals);

            Correlation.leave(before);
        }
    }

    private @Nullable Object body(Payload payload) {
        return type == Payload.class ? payload : context.codec().decode(payload, type);
    }

    /** Waits a bounded time for the listener of a consumer that has ended. */
    void awaitListener() {
        long end = Deadlines.after(live.shared().now(), live.shared().settings.quietTime());
        boolean interrupted = false;
        synchronized (quiet) {
            while (runner != null && runner != Thread.currentThread()) {
                long left = end - live.shared().now();
                if (left <= 0) {
                    LOG.log(
                            Logger.Level.WARNING,
                            "the listener of consumer ''{0}'' is still running after the consumer ended",
                            LogText.of(consumer.id()));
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
}
