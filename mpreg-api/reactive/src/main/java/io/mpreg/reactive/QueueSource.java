package io.mpreg.reactive;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.client.DeliveryLeases;
import io.mpreg.client.FailureRule;
import io.mpreg.client.Receiver;
import io.mpreg.reactive.IncomingSettings.FailureStrategy;
import io.mpreg.reactive.IncomingSettings.FromQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a queue. It takes as many as it has room for, so that all others stay in the
 * queue, and keeps those that it has from timing out.
 */
final class QueueSource implements MessageSource {

    private static final System.Logger LOG = System.getLogger(QueueSource.class.getName());

    private static final Duration TAKE_TIME = Duration.ofSeconds(20);

    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(2);

    private final Channels channels;
    private final IncomingSettings settings;
    private final FromQueue origin;
    private final SignalLoop loop;
    private final ChannelWarning unreachable;
    private final ChannelWarning unconverted;
    private final RetryPause pause;
    private final Receiver receiver;
    private final Supplier<FailureRule> rule;

    // Guarded by this. The first two together have at most the prefetch.
    private final Deque<Held> waiting = new ArrayDeque<>();
    private final Set<Held> handedOver = new LinkedHashSet<>();
    private final ReadAhead ahead;

    /** The rejected messages that wait for the end of an outage, while no other is handed over. */
    private int postponed;

    private volatile @Nullable PullConsumer<Value> consumer;
    private volatile boolean starting = true;
    private volatile boolean closed;
    private volatile boolean taking;
    private volatile @Nullable CompletableFuture<?> openTake;
    private volatile @Nullable Throwable failedTake;
    private boolean hasTaken;
    private @Nullable DeliveryLeases leases;

    /** A delivery between its arrival and its settlement. */
    private static final class Held {
        final Delivery<Value> delivery;
        final DeliveryLeases.Lease lease;

        Held(Delivery<Value> delivery, DeliveryLeases.Lease lease) {
            this.delivery = delivery;
            this.lease = lease;
        }
    }

    QueueSource(
            Channels channels,
            IncomingSettings settings,
            FromQueue origin,
            SignalLoop loop,
            Receiver receiver,
            Supplier<FailureRule> rule) {
        this.rule = rule;
        this.receiver = receiver;
        this.channels = channels;
        this.settings = settings;
        this.origin = origin;
        ahead = new ReadAhead(settings.prefetch());
        this.loop = loop;
        ChannelThreads threads = channels.threads();
        unreachable =
                new ChannelWarning(
                        threads,
                        settings.description()
                                + " cannot read queue '"
                                + origin.consumer().queue()
                                + "' and keeps trying");
        unconverted =
                new ChannelWarning(
                        threads, settings.description() + " has rejected payloads that do not fit");
        pause = new RetryPause(threads, loop::signal, unreachable);
    }

    @Override
    public void fetch(boolean wanted) {
        if (closed || taking || pause.isPaused()) {
            return;
        }
        Throwable failure = failedTake;
        if (failure != null) {
            failedTake = null;
            failed(failure);
            return;
        }
        if (hasTaken) {
            pause.succeeded();
            receiver.registered();
        }
        try {
            PullConsumer<Value> known = consumer;
            PullConsumer<Value> open = known != null ? known : attach();
            int room = wanted ? room() : 0;
            if (room > 0) {
                take(open, room);
            }
        } catch (RuntimeException e) {
            taking = false;
            failed(e);
        }
    }

    /* A consumer outlasts a change of its node, but not the end of its queue. */
    private void failed(Throwable failure) {
        hasTaken = false;
        starting &= RetryPause.isTransient(failure);
        PullConsumer<Value> open = consumer;
        if (open != null
                && (!RetryPause.isTransient(failure)
                        || open.ended().toCompletableFuture().isDone())) {
            detach();
        }
        if (!closed) {
            receiver.waiting(ChannelWarning.describe(failure));
            pause.failed(failure);
        }
    }

    private PullConsumer<Value> attach() {
        PullConsumer<Value> made =
                openOrCreate(channels.client().queues(), origin.consumer(), origin.binding());
        consumer = made;
        receiver.registered();
        starting = false;
        if (closed) {
            detach();
        }
        return made;
    }

    static PullConsumer<Value> openOrCreate(
            QueueClient queues, ConsumerSpec consumer, Optional<QueueBinding> binding) {
        try {
            return open(queues, consumer, binding);
        } catch (MpregException e) {
            // A node that is not current cannot tell that a queue is missing.
            if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.UNAVAILABLE) {
                throw e;
            }
            queues.create(QueueSpec.named(consumer.queue()));
            return open(queues, consumer, binding);
        }
    }

    private static PullConsumer<Value> open(
            QueueClient queues, ConsumerSpec consumer, Optional<QueueBinding> binding) {
        binding.ifPresent(queues::bind);
        return queues.openPull(consumer, Value.class);
    }

    private synchronized int room() {
        if (!waiting.isEmpty() || postponed > 0) {
            return 0;
        }
        return Math.min(
                ahead.next(channels.threads().millis()), settings.prefetch() - handedOver.size());
    }

    private void take(PullConsumer<Value> open, int room) {
        if (leases == null) {
            var runtime = channels.threads().runtime();
            leases =
                    new DeliveryLeases(
                            settings.description(),
                            runtime.maxRunTime(),
                            "mpreg.client.max-run-time",
                            runtime.threads());
        }
        DeliveryLeases keeper = leases;
        taking = true;
        hasTaken = true;
        CompletionStage<List<Delivery<Value>>> take = open.takeAsync(room, TAKE_TIME);
        openTake = take.toCompletableFuture();
        if (pause.hasFailed()) {
            // A take may stay open for long, and one that lasts shows that the queue is back.
            channels.threads()
                    .after(
                            SIGN_OF_LIFE,
                            () -> {
                                if (!take.toCompletableFuture().isDone()) {
                                    receiver.registered();
                                }
                            });
        }
        take.whenComplete(
                (deliveries, failure) -> {
                    if (failure == null) {
                        arrived(deliveries, keeper);
                    } else if (!(ChannelWarning.unwrap(failure) instanceof CancellationException)) {
                        failedTake = ChannelWarning.unwrap(failure);
                    }
                    taking = false;
                    if (failure == null) {
                        loop.signalHere();
                    } else {
                        loop.signal();
                    }
                });
    }

    private void arrived(List<Delivery<Value>> deliveries, DeliveryLeases keeper) {
        synchronized (this) {
            int largest = 0;
            for (Delivery<Value> delivery : deliveries) {
                waiting.add(new Held(delivery, keeper.open(delivery)));
                largest = Math.max(largest, delivery.payload().weight());
            }
            ahead.arrived(deliveries.size(), largest, channels.threads().millis());
        }
        if (closed) {
            close();
        }
    }

    @Override
    public @Nullable IncomingMessage poll() {
        for (Held held = next(); held != null; held = next()) {
            Held current = held;
            // A message that is never settled times out, and must not keep its place here.
            if (!held.lease.start(() -> forget(current))) {
                forget(held);
                continue;
            }
            try {
                return new QueuedMessage(
                        held, settings.convert(requireNonNull(held.delivery.body())));
            } catch (RuntimeException e) {
                unconverted.report(
                        1,
                        "message " + held.delivery.messageId() + ": " + ChannelWarning.describe(e));
                // No version of a channel can carry null.
                settle(
                        held,
                        held.delivery.payload().equals(Payload.NULL)
                                ? Refusal.deadLetter(ChannelWarning.describe(e))
                                : Refusal.unreadable(String.valueOf(e.getMessage())));
            }
        }
        return null;
    }

    private synchronized @Nullable Held next() {
        Held held = closed || postponed > 0 ? null : waiting.poll();
        if (held != null) {
            handedOver.add(held);
        }
        return held;
    }

    private void forget(Held held) {
        boolean wasFull;
        synchronized (this) {
            wasFull = handedOver.size() >= settings.prefetch();
            handedOver.remove(held);
        }
        if (wasFull || closed) {
            loop.signal();
        }
    }

    /** Acknowledges a delivery, or rejects it with a refusal. Only the first settlement counts. */
    private void settle(Held held, @Nullable Refusal refusal) {
        settleBy(held, () -> refusal == null ? held.delivery.ack() : held.delivery.nack(refusal));
    }

    private void settleBy(Held held, Supplier<CompletionStage<Boolean>> how) {
        held.lease.end();
        try {
            how.get().exceptionally(QueueSource::lost);
        } catch (RuntimeException e) {
            lost(e);
        }
        forget(held);
        channels.settled();
    }

    /**
     * Gives a message back after a pause, with those behind it. That costs no attempt, and keeps
     * their order.
     */
    private void postpone(Held held, Duration wait) {
        synchronized (this) {
            postponed++;
        }
        releaseWaiting();
        channels.threads().after(wait, () -> channels.threads().execute(() -> resume(held)));
    }

    private void resume(Held held) {
        // A take that was open meanwhile has later messages, and no new one may begin before they
        // are back.
        CompletableFuture<?> open = openTake;
        if (open != null) {
            open.cancel(false);
        }
        releaseWaiting();
        settle(held, Refusal.release());
        synchronized (this) {
            postponed--;
        }
        loop.signal();
    }

    private void releaseWaiting() {
        List<Held> unused;
        synchronized (this) {
            unused = List.copyOf(waiting);
            waiting.clear();
        }
        unused.forEach(one -> settle(one, Refusal.release()));
    }

    private static boolean lost(Throwable failure) {
        LOG.log(System.Logger.Level.DEBUG, "a delivery was not settled and comes again", failure);
        return false;
    }

    @Override
    public boolean isStarting() {
        return starting && !closed;
    }

    @Override
    public synchronized boolean hasUnsettled() {
        return !handedOver.isEmpty();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        detach();
        releaseWaiting();
    }

    private void detach() {
        PullConsumer<Value> open = consumer;
        consumer = null;
        if (open != null) {
            try {
                open.close();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "a consumer has ended with its node", e);
            }
        }
    }

    @Override
    public void abandon() {
        List<Held> unsettled;
        synchronized (this) {
            unsettled = List.copyOf(handedOver);
        }
        unsettled.forEach(held -> settle(held, Refusal.release()));
        unconverted.flush();
    }

    private final class QueuedMessage extends IncomingMessage {

        private final Held held;

        QueuedMessage(Held held, Object payload) {
            super(payload);
            this.held = held;
        }

        @Override
        MpregMetadata metadata() {
            Delivery<Value> delivery = held.delivery;
            return new MpregMetadata(
                    delivery.messageId(),
                    delivery.topic(),
                    delivery.headers(),
                    delivery.timestamp(),
                    delivery.attempt(),
                    delivery.redelivered());
        }

        @Override
        void acknowledge() {
            receiver.worked();
            settle(held, null);
        }

        @Override
        void reject(Throwable reason) {
            if (channels.isStopping()) {
                // The stop may be the cause, so the failure costs no attempt.
                settle(held, Refusal.release());
                return;
            }
            FailureRule.Wait wait = rule.get().judge(held.delivery, reason).orElse(null);
            if (wait == null) {
                Refusal refusal =
                        origin.onFailure() == FailureStrategy.DEAD_LETTER
                                ? Refusal.deadLetter(describe(reason))
                                : Refusal.requeue(describe(reason));
                settleBy(held, () -> held.delivery.nack(refusal, ExceptionText.of(reason)));
            } else if (wait.wholeReceiver()) {
                postpone(held, wait.time());
            } else {
                settle(held, Refusal.postpone(wait.time(), describe(reason)));
            }
        }
    }
}
