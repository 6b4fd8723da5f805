package io.mpreg.api.queue.pull;

import io.mpreg.api.Registration;
import io.mpreg.api.queue.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A consumer that gets messages only while it takes them. Between two takes it holds none back from
 * other consumers, and keeps its place: in its group, as the exclusive or single active consumer,
 * and for its ordering keys.
 *
 * <pre>{@code
 * try (PullConsumer<Order> orders =
 *         mpreg.queues().openPull(ConsumerSpec.of("invoices"), Order.class)) {
 *     orders.take(Duration.ofSeconds(5)).ifPresent(delivery -> {
 *         print(delivery.body());
 *         delivery.ack();
 *     });
 * }
 * }</pre>
 *
 * <p>An empty result is the answer of the queue's node: it had no message that this consumer could
 * get. A take goes on when its queue moves, gets a new leader, or its client reconnects. Unsettled
 * deliveries of earlier takes limit no later one, and can still be settled after {@link #close}.
 *
 * <p><b>Threads.</b> Thread-safe, with one take at a time. Deliveries pass a listener thread of the
 * client, so blocking takes must not occupy all of those.
 *
 * <p><b>Transactions.</b> A take acts at once.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#UNAVAILABLE} if the queue's node cannot be
 * reached; take again unless the consumer has {@link #ended}. {@link
 * io.mpreg.api.ErrorCode#CANCELLED} if the consumer is closed or the thread is interrupted, {@link
 * io.mpreg.api.ErrorCode#CONFLICT} while another take is open. A take that fails or is cancelled
 * releases the deliveries that arrive for it.
 *
 * @param <T> the type of the bodies
 * @since 0.3
 */
public interface PullConsumer<T> extends Registration {

    /** The most deliveries that one take yields. */
    int MAX_TAKE = 1024;

    /** Returns the queue it takes from. */
    String queue();

    /**
     * Takes the next message.
     *
     * @param wait the time to wait for one; zero to take only a message that waits already
     */
    Optional<Delivery<T>> take(Duration wait);

    /**
     * Takes messages without blocking. The stage completes on a listener thread as soon as there is
     * one, or empty after the wait. Cancelling its {@code toCompletableFuture()} withdraws the
     * take, and the next one may follow at once.
     *
     * @param max the most deliveries, at least 1; capped at {@link #MAX_TAKE}
     * @param wait the time to wait for the first
     */
    CompletionStage<List<Delivery<T>>> takeAsync(int max, Duration wait);

    /** Returns a stage that ends as that of {@link io.mpreg.api.queue.Consumer#ended} does. */
    CompletionStage<Void> ended();

    /**
     * Works like {@link io.mpreg.api.queue.Consumer#truncated}.
     *
     * @since 0.6
     */
    default boolean truncated() {
        return false;
    }
}
