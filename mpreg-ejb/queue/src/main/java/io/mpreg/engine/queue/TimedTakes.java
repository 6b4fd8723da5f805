package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.client.DeliverySink;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeTakes;
import io.mpreg.engine.queue.spi.client.PullGrant;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The takes of a pull consumer. A take gives the consumer a {@link PullGrant} and drains it after
 * the wait, so that its end is the owner's answer. It grants again if no delivery of a grant has
 * reached the listener, because they were unreadable or the owner has changed.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TimedTakes implements NodeTakes {

    private final NodeConsumer consumer;
    private final Scheduler workers;
    private final AtomicReference<@Nullable Take> open;
    private volatile @Nullable MpregException over;

    private TimedTakes(
            NodeConsumer consumer, Scheduler workers, AtomicReference<@Nullable Take> open) {
        this.consumer = consumer;
        this.workers = workers;
        this.open = open;
    }

    /**
     * Starts a pull consumer.
     *
     * @param attach starts a consumer without credit for a listener
     */
    static NodeTakes open(
            Scheduler workers,
            DeliverySink<NodeDelivery> listener,
            Function<DeliverySink<NodeDelivery>, NodeConsumer> attach) {
        AtomicReference<@Nullable Take> open = new AtomicReference<>();
        NodeConsumer consumer = attach.apply(delivery -> pass(delivery, open.get(), listener));
        TimedTakes takes = new TimedTakes(consumer, workers, open);
        consumer.ended().whenComplete((none, failure) -> takes.end(failure));
        return takes;
    }

    /*
     * A take is one pull request for up to max deliveries. A delivery from the queue's former owner
     * can arrive when no take is open, or the open one has its max already. That delivery is
     * released, so that it comes again without counting as an attempt.
     */
    private static void pass(
            NodeDelivery delivery, @Nullable Take take, DeliverySink<NodeDelivery> listener)
            throws Exception {
        if (take == null || take.passed.get() >= take.max) {
            delivery.nack(Refusal.release());
            return;
        }
        listener.onDelivery(delivery);
        take.passed.incrementAndGet();
    }

    @Override
    public NodeConsumer consumer() {
        return consumer;
    }

    @Override
    public String id() {
        return consumer.id();
    }

    @Override
    public boolean truncated() {
        return consumer.truncated();
    }

    @Override
    public CompletionStage<Void> ended() {
        return consumer.ended();
    }

    @Override
    public void close() {
        consumer.close();
    }

    @Override
    public Round ask(int max, Duration wait) {
        Take take = new Take(Math.min(max, PullConsumer.MAX_TAKE));
        Round round = new Round(take.answered, take::drain);
        if (!open.compareAndSet(null, take)) {
            take.answered.completeExceptionally(
                    failure(ErrorCode.CONFLICT, "has an open take; wait for its end"));
            return round;
        }
        MpregException why = over;
        if (why != null) {
            finish(take, why);
            return round;
        }
        if (wait.isZero()) {
            take.drain();
        } else {
            Timers.Timer timer = workers.after(Millis.bounded(wait), take::drain);
            take.answered.whenComplete((answer, failure) -> timer.cancel());
        }
        grant(take);
        return round;
    }

    private void grant(Take take) {
        PullGrant grant = consumer.grant(take.max);
        take.granted(grant);
        grant.ended()
                .whenComplete(
                        (deliveries, failure) -> {
                            if (failure != null || deliveries == 0 || take.passed.get() > 0) {
                                finish(take, take.passed.get() > 0 ? null : failure);
                            } else if (!take.answered.isDone()) {
                                workers.execute(() -> grant(take));
                            }
                        });
    }

    private void finish(Take take, @Nullable Throwable failure) {
        open.compareAndSet(take, null);
        if (failure == null) {
            take.answered.complete(true);
        } else {
            take.answered.completeExceptionally(Futures.unwrap(failure));
        }
    }

    private void end(@Nullable Throwable failure) {
        MpregException why =
                failure != null && Futures.unwrap(failure) instanceof MpregException known
                        ? known
                        : failure(ErrorCode.UNAVAILABLE, "has ended; open it again");
        over = why;
        Take take = open.get();
        if (take != null) {
            finish(take, why);
        }
    }

    private MpregException failure(ErrorCode code, String what) {
        return MpregException.of(
                code,
                "pull consumer '" + id() + "' of queue '" + consumer.queue() + "' " + what,
                Map.of("queue", consumer.queue(), "consumer", id()));
    }

    /** One take. Its two writers each read the other's field afterwards, so no drain is missed. */
    private static final class Take {
        final int max;
        final AtomicInteger passed = new AtomicInteger();
        final CompletableFuture<Boolean> answered = new CompletableFuture<>();
        private volatile @Nullable PullGrant grant;
        private volatile boolean due;

        Take(int max) {
            this.max = max;
        }

        void granted(PullGrant next) {
            grant = next;
            if (due) {
                next.drain();
            }
        }

        void drain() {
            due = true;
            PullGrant present = grant;
            if (present != null && !answered.isDone()) {
                present.drain();
            }
        }
    }
}
