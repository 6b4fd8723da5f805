package io.mpreg.api.topic;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Publishes to topics and subscribes to topic patterns.
 *
 * <pre>{@code
 * Subscription all = mpreg.topics().subscribe("orders.*.created", Order.class,
 *         message -> stock.reserve(message.body()));
 * mpreg.topics().publish("orders.eu.created", new Order(17));
 * all.close();
 * }</pre>
 *
 * <p>A topic is 1 to 32 segments joined by dots. In a pattern, {@code *} matches one segment and
 * {@code #} any number of segments. The node's events, on topics below {@code mpreg.}, match only
 * patterns whose first segment is {@code mpreg}.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Listeners run on the server's threads,
 * one message of a subscription at a time.
 *
 * <p><b>Transactions.</b> With {@link io.mpreg.api.jta.TransactionMode#JOIN}, a publication of an
 * injected client takes effect with the caller's commit.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#BAD_REQUEST} for an invalid topic or pattern,
 * {@link io.mpreg.api.ErrorCode#FORBIDDEN} for a topic below {@code mpreg.}.
 *
 * @since 0.1
 */
public interface TopicClient {

    /** Publishes a value and returns when the node has handed it to all matching receivers. */
    default PublishReceipt publish(String topic, @Nullable Object payload) {
        return publish(
                new Publication(
                        topic, payload, Headers.NONE, Optional.empty(), Guarantee.FIRE_AND_FORGET));
    }

    /** Publishes a message and returns when the node has handed it to all matching receivers. */
    PublishReceipt publish(Publication publication);

    /** Publishes without waiting. */
    CompletionStage<PublishReceipt> publishAsync(Publication publication);

    /**
     * Publishes without a receipt, which is the fastest way over a connection. It keeps its place
     * among the thread's other publications, so a later {@link #publish} returns only after the
     * node has handled this one.
     *
     * <p>The call waits like {@link #publish}, and throws like it, while there is no connection or
     * the node is thousands of messages behind. Otherwise a refusal by the node, or the loss of the
     * connection, is only logged. Closing the client waits up to five seconds for the node to
     * handle these publications. In the node's JVM it is the same as {@link #publish}.
     *
     * @throws MpregRequestException if the guarantee is not {@link Guarantee#FIRE_AND_FORGET}
     */
    default void publishUnconfirmed(Publication publication) {
        if (publication.guarantee() != Guarantee.FIRE_AND_FORGET) {
            throw MpregRequestException.field(
                    "guarantee",
                    publication.guarantee() + " needs a confirmation; use publish or publishAsync");
        }
        publish(publication);
    }

    /** Subscribes to one pattern with default options. */
    default <T> Subscription subscribe(String pattern, Class<T> type, MessageListener<T> listener) {
        return this.<T>subscribe(SubscriptionSpec.of(pattern), type, listener);
    }

    /**
     * Subscribes.
     *
     * @param type the type that payloads are converted to, in the subscriber's class loader; {@code
     *     Payload.class} for the raw bytes
     */
    <T> Subscription subscribe(SubscriptionSpec spec, Type type, MessageListener<T> listener);

    /**
     * Returns the newest message of each matching topic.
     *
     * @param limit the maximum number of messages, at least 1
     */
    List<Message<Payload>> latest(String pattern, int limit);
}
