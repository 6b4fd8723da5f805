package io.mpreg.client.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.spi.TakeSource;
import io.mpreg.client.ConnectionState;
import io.mpreg.client.connection.Callback;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.ErrorForms;
import io.mpreg.wire.queue.ConsumerForms;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The takes of a pull consumer over a connection. A round belongs to one link, and breaks off with
 * it. Without a link, a round only waits for one.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads, with one round at a time.
 */
final class RemoteTakes<T> implements TakeSource {

    private final Connection connection;
    private final AtomicLong numbers;
    private final RemoteConsumer<T> consumer;
    private volatile @Nullable Take latest;

    /**
     * Starts the consumer.
     *
     * @param start starts a pull consumer for a listener
     */
    RemoteTakes(
            Connection connection,
            AtomicLong numbers,
            DeliveryListener<T> listener,
            Function<DeliveryListener<T>, RemoteConsumer<T>> start) {
        this.connection = connection;
        this.numbers = numbers;
        this.consumer =
                start.apply(
                        delivery -> {
                            Take take = latest;
                            listener.onDelivery(delivery);
                            if (take != null) {
                                take.passed = true;
                            }
                        });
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
    public void beforeBlocking(BooleanSupplier arrived) {
        connection.beforeBlocking(arrived);
    }

    @Override
    public Round ask(int max, Duration wait) {
        Take take = new Take(numbers.incrementAndGet(), connection.epoch());
        if (isLost(take)) {
            return new Round(connection.ask(Request.op("ping"), reply -> false), () -> {});
        }
        latest = take;
        Request request =
                Request.of(
                        ConsumerForms.TAKE, new ConsumerForms.Take(id(), take.number, max, wait));
        connection
                .request(request.onLink(take.link))
                .whenComplete(
                        (reply, failure) -> {
                            if (isLost(take)) {
                                breakOff(take);
                            } else if (failure != null) {
                                refused(take, ClientFailures.unwrapped(failure));
                            }
                        });
        return new Round(take.answered, () -> withdraw(take));
    }

    private void refused(Take take, MpregException why) {
        if (why.code() == ErrorCode.TIMED_OUT) {
            // The node may have begun the take.
            withdraw(take);
        }
        if (why.code() != ErrorCode.NOT_FOUND) {
            take.answered.completeExceptionally(why);
            return;
        }
        MpregException absent =
                ClientFailures.unavailable(
                        consumer.name() + " is not restored at its node yet; take again", why);
        // If the node has ended the consumer, that notice waits in front and gives the cause.
        consumer.afterDeliveries(() -> take.answered.completeExceptionally(absent));
    }

    private void withdraw(Take take) {
        if (!take.answered.isDone()) {
            var named = new ConsumerForms.Withdrawal(id(), take.number);
            connection.request(Request.of(ConsumerForms.WITHDRAW, named).onLink(take.link));
        }
    }

    /** Breaks the open round off if its link has ended. */
    void checkLink() {
        Take take = latest;
        if (take != null && isLost(take)) {
            breakOff(take);
        }
    }

    private boolean isLost(Take take) {
        return connection.state() != ConnectionState.CONNECTED || connection.epoch() != take.link;
    }

    private void breakOff(Take take) {
        consumer.afterDeliveries(() -> take.answered.complete(false));
    }

    /** Handles the push {@code take.ended}. */
    void takeEnded(Fields push) {
        Take take = latest;
        if (take == null || take.number != push.whole("take")) {
            return;
        }
        MpregException failure = push.has("code") ? ErrorForms.ERROR.read(push) : null;
        boolean none = push.whole("delivered") == 0;
        consumer.afterDeliveries(
                new Callback() {
                    @Override
                    public void run() {
                        if (failure != null) {
                            take.answered.completeExceptionally(failure);
                        } else {
                            // Deliveries that could not be converted are no answer.
                            take.answered.complete((none || take.passed) && !isLost(take));
                        }
                    }

                    @Override
                    public void refused() {
                        take.answered.completeExceptionally(
                                ClientFailures.unavailable(
                                        "the application has no thread for " + consumer.name()));
                    }
                });
    }

    private static final class Take {
        final long number;
        final long link;
        final CompletableFuture<Boolean> answered = new CompletableFuture<>();

        /** True once the listener has had a delivery. */
        volatile boolean passed;

        Take(long number, long link) {
            this.number = number;
            this.link = link;
        }
    }
}
