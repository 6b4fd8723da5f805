package io.mpreg.api.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.concurrent.Futures;
import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pull consumer of every client. It collects the deliveries of a round of its {@link
 * TakeSource}, and either the application gets them or they are released: the completion of the
 * take's future decides. A round begins only after that decision about the round before, so that no
 * message overtakes a released one.
 *
 * <p><b>Threads.</b> Thread-safe. It calls the source and the application outside its lock.
 */
public final class Taker<T> implements PullConsumer<T> {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final ConsumerSpec spec;
    private final TakeSource source;
    private final Arrivals<T> arrivals;
    private final Executor callbacks;
    private final LongSupplier nanos;

    // Guarded by this.
    private @Nullable Take<T> latest;
    private @Nullable MpregException over;

    /** The take whose round is under way, or whose deliveries are not decided yet. */
    private @Nullable Take<T> served;

    private Taker(
            ConsumerSpec spec,
            TakeSource source,
            Arrivals<T> arrivals,
            Executor callbacks,
            LongSupplier nanos) {
        this.spec = spec;
        this.source = source;
        this.arrivals = arrivals;
        this.callbacks = callbacks;
        this.nanos = nanos;
    }

    /**
     * Starts a pull consumer.
     *
     * @param callbacks completes the application's stages
     * @param nanos the monotonic clock
     * @param attach starts a consumer that acknowledges nothing by itself
     */
    public static <T> PullConsumer<T> open(
            ConsumerSpec spec,
            Executor callbacks,
            LongSupplier nanos,
            Function<DeliveryListener<T>, TakeSource> attach) {
        check(spec);
        Arrivals<T> arrivals = new Arrivals<>();
        TakeSource source = attach.apply(arrivals);
        Taker<T> taker = new Taker<>(spec, source, arrivals, callbacks, nanos);
        source.ended().whenComplete((none, failure) -> taker.end(taker.reasonOfEnd(failure)));
        return taker;
    }

    /** Refuses the options that a pull consumer cannot have. */
    public static void check(ConsumerSpec spec) {
        if (spec.prefetch() != 0) {
            throw MpregRequestException.field(
                    "prefetch", "a pull consumer has none; leave it out, and give each take a max");
        }
    }

    @Override
    public String id() {
        return source.id();
    }

    @Override
    public String queue() {
        return spec.queue();
    }

    @Override
    public boolean truncated() {
        return source.truncated();
    }

    @Override
    public CompletionStage<Void> ended() {
        return source.ended();
    }

    @Override
    public Optional<Delivery<T>> take(Duration wait) {
        if (Thread.currentThread().isInterrupted()) {
            throw interrupted();
        }
        Take<T> take = begin(1, wait, Runnable::run);
        source.beforeBlocking(take::isDone);
        List<Delivery<T>> taken;
        try {
            taken = take.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            // A delivery that has come first is the caller's.
            take.completeExceptionally(interrupted());
            taken = Futures.join(take);
        } catch (ExecutionException e) {
            taken = Futures.join(take);
        }
        acknowledge(taken);
        return taken.stream().findFirst();
    }

    @Override
    public CompletionStage<List<Delivery<T>>> takeAsync(int max, Duration wait) {
        try {
            return begin(max, wait, this::callBack);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Take<T> begin(int max, Duration wait, Executor completer) {
        if (max < 1) {
            throw MpregRequestException.field("max", "it must be at least 1, was " + max);
        }
        if (wait.isNegative()) {
            throw MpregRequestException.field("wait", "it must not be negative, was " + wait);
        }
        long deadline = nanos.getAsLong() + Millis.bounded(wait).toNanos();
        Take<T> take = new Take<>(Math.min(max, MAX_TAKE), deadline, completer);
        synchronized (this) {
            if (over != null) {
                throw MpregException.of(
                        over.code(), String.valueOf(over.getMessage()), over.details());
            }
            if (latest != null && !latest.isDone()) {
                throw failure(
                        ErrorCode.CONFLICT,
                        "has an open take; wait for it, or open another pull consumer");
            }
            latest = take;
            if (served != null && !served.wasHandedOver()) {
                return take;
            }
            served = take;
        }
        ask(take);
        return take;
    }

    private void ask(Take<T> take) {
        long left = Math.max(0, take.deadline - nanos.getAsLong());
        arrivals.expect(take.max);
        TakeSource.Round round =
                source.ask(
                        take.max,
                        Duration.ofMillis((left + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI));
        take.whenComplete((taken, failure) -> round.withdrawal().run());
        round.answered().whenComplete((answered, failure) -> ended(take, answered, failure));
    }

    private void ended(Take<T> take, @Nullable Boolean answered, @Nullable Throwable failure) {
        List<Delivery<T>> arrived = arrivals.collect();
        if (Boolean.TRUE.equals(answered) && !take.isDone()) {
            take.completer.execute(() -> handOver(take, arrived));
            return;
        }
        release(arrived);
        if (failure == null) {
            serveNext(take);
        } else {
            take.abandoned = true;
            serveNext(take);
            take.completer.execute(() -> take.completeExceptionally(Futures.unwrap(failure)));
        }
    }

    private void handOver(Take<T> take, List<Delivery<T>> arrived) {
        take.offered = arrived;
        if (take.complete(arrived)) {
            acknowledge(arrived);
        } else {
            release(arrived);
        }
        serveNext(take);
    }

    /* The latest take is the same one if its round has broken off. */
    private void serveNext(Take<T> before) {
        Take<T> next;
        synchronized (this) {
            if (served != before) {
                return;
            }
            next = latest == null || latest.isDone() || latest.abandoned ? null : latest;
            served = next;
        }
        if (next != null) {
            ask(next);
        }
    }

    private void acknowledge(List<Delivery<T>> taken) {
        if (spec.autoAck()) {
            taken.forEach(Delivery::ack);
        }
    }

    private static void release(List<? extends Delivery<?>> unseen) {
        unseen.forEach(delivery -> delivery.nack(Refusal.release()));
    }

    private void callBack(Runnable completion) {
        try {
            callbacks.execute(completion);
        } catch (RuntimeException e) {
            // The application is stopping, and accepts no more tasks.
            completion.run();
        }
    }

    @Override
    public void close() {
        end(failure(ErrorCode.CANCELLED, "is closed"));
        source.close();
    }

    private MpregException reasonOfEnd(@Nullable Throwable failure) {
        return failure != null && Futures.unwrap(failure) instanceof MpregException known
                ? known
                : failure(
                        ErrorCode.UNAVAILABLE,
                        "was replaced, or has ended with its client or node; open it again");
    }

    private void end(MpregException why) {
        Take<T> open;
        synchronized (this) {
            if (over != null) {
                return;
            }
            over = why;
            open = latest;
        }
        // The take fails first, or the end of its emptied round would pass for "none".
        if (open != null) {
            open.completeExceptionally(why);
        }
        release(arrivals.close());
    }

    private MpregException interrupted() {
        return failure(ErrorCode.CANCELLED, "was interrupted in a take");
    }

    private MpregException failure(ErrorCode code, String what) {
        return MpregException.of(
                code,
                "pull consumer '" + id() + "' of queue '" + queue() + "' " + what,
                Map.of("queue", queue(), "consumer", id()));
    }

    /** A take, as the application's future. */
    private static final class Take<T> extends CompletableFuture<List<Delivery<T>>> {
        final int max;
        final long deadline;
        final Executor completer;
        volatile @Nullable List<Delivery<T>> offered;

        /** True once its failure is on the way to the application. */
        volatile boolean abandoned;

        Take(int max, long deadline, Executor completer) {
            this.max = max;
            this.deadline = deadline;
            this.completer = completer;
        }

        /* A dependent action may take again before the hand-over has returned. */
        @SuppressWarnings("ReferenceEquality") // The application may complete it with any list.
        boolean wasHandedOver() {
            List<Delivery<T>> given = offered;
            return given != null && isDone() && !isCompletedExceptionally() && join() == given;
        }
    }

    /** The deliveries of the present round. One that no round expects is released. */
    private static final class Arrivals<T> implements DeliveryListener<T> {
        private final List<Delivery<T>> arrived = new ArrayList<>();
        private int expected;
        private boolean closed;

        @Override
        public void onDelivery(Delivery<T> delivery) {
            synchronized (this) {
                if (arrived.size() < expected) {
                    arrived.add(delivery);
                    return;
                }
            }
            delivery.nack(Refusal.release());
        }

        synchronized void expect(int max) {
            expected = closed ? 0 : max;
        }

        synchronized List<Delivery<T>> collect() {
            List<Delivery<T>> all = List.copyOf(arrived);
            arrived.clear();
            expected = 0;
            return all;
        }

        synchronized List<Delivery<T>> close() {
            closed = true;
            return collect();
        }
    }
}
