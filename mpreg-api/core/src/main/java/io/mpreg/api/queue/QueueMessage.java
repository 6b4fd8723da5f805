package io.mpreg.api.queue;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.jta.TransactionMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message to be sent to a queue.
 *
 * <pre>{@code
 * mpreg.queues().send("invoices", QueueMessage.of(order).orderingKey(order.customer()));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable if the payload is.
 *
 * @param payload the value; {@link io.mpreg.api.Payload} for bytes
 * @param topic the topic it belongs to, if any; required for topic-routed sending
 * @param headers the headers
 * @param messageId the id of the message, generated if empty
 * @param guarantee the delivery guarantee
 * @param priority the rank in a priority queue, highest first; 0 by default
 * @param delay the delay before the first delivery
 * @param timeToLive the maximum waiting time, overriding the queue's; zero for no limit
 * @param dedupeId the deduplication key, used in a queue with {@link Dedupe#ID}, and in any queue
 *     with {@link Guarantee#EXACTLY_ONCE}
 * @param orderingKey a key whose messages are delivered one at a time, in order
 * @param requiredAcks the number of acknowledgements that {@link Guarantee#QUORUM} needs, at least
 *     1
 * @param deliverAt the earliest time of delivery; with a delay as well, the later time applies
 * @param transactions whether an injected client sends it within the caller's transaction; empty
 *     for the client's mode
 * @param guaranteeSet whether the sender has chosen the guarantee. Otherwise that of the binding or
 *     {@code mpreg.queue.guarantee} applies
 * @param park whether the message waits on the disk of the sender's node while its queue has no
 *     owner, instead of being refused
 * @since 0.1
 */
public record QueueMessage(
        @Nullable Object payload,
        Optional<String> topic,
        Headers headers,
        Optional<Ulid> messageId,
        Guarantee guarantee,
        int priority,
        Duration delay,
        Optional<Duration> timeToLive,
        Optional<String> dedupeId,
        Optional<String> orderingKey,
        int requiredAcks,
        Optional<Instant> deliverAt,
        Optional<TransactionMode> transactions,
        boolean guaranteeSet,
        boolean park) {

    public QueueMessage {
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(headers, "headers");
        Objects.requireNonNull(messageId, "messageId");
        Objects.requireNonNull(guarantee, "guarantee");
        Objects.requireNonNull(delay, "delay");
        Objects.requireNonNull(timeToLive, "timeToLive");
        Objects.requireNonNull(dedupeId, "dedupeId");
        Objects.requireNonNull(orderingKey, "orderingKey");
        Objects.requireNonNull(deliverAt, "deliverAt");
        Objects.requireNonNull(transactions, "transactions");
        guaranteeSet = guaranteeSet || guarantee != Guarantee.AT_LEAST_ONCE;
    }

    /**
     * Creates a message that is not parked. Here {@link Guarantee#AT_LEAST_ONCE} stands for the
     * default guarantee.
     */
    public QueueMessage(
            @Nullable Object payload,
            Optional<String> topic,
            Headers headers,
            Optional<Ulid> messageId,
            Guarantee guarantee,
            int priority,
            Duration delay,
            Optional<Duration> timeToLive,
            Optional<String> dedupeId,
            Optional<String> orderingKey,
            int requiredAcks,
            Optional<Instant> deliverAt,
            Optional<TransactionMode> transactions) {
        this(
                payload,
                topic,
                headers,
                messageId,
                guarantee,
                priority,
                delay,
                timeToLive,
                dedupeId,
                orderingKey,
                requiredAcks,
                deliverAt,
                transactions,
                false,
                false);
    }

    /** Creates a message with the client's transaction mode. */
    public QueueMessage(
            @Nullable Object payload,
            Optional<String> topic,
            Headers headers,
            Optional<Ulid> messageId,
            Guarantee guarantee,
            int priority,
            Duration delay,
            Optional<Duration> timeToLive,
            Optional<String> dedupeId,
            Optional<String> orderingKey,
            int requiredAcks,
            Optional<Instant> deliverAt) {
        this(
                payload,
                topic,
                headers,
                messageId,
                guarantee,
                priority,
                delay,
                timeToLive,
                dedupeId,
                orderingKey,
                requiredAcks,
                deliverAt,
                Optional.empty());
    }

    /** Creates a message that may be delivered as soon as its delay is over. */
    public QueueMessage(
            @Nullable Object payload,
            Optional<String> topic,
            Headers headers,
            Optional<Ulid> messageId,
            Guarantee guarantee,
            int priority,
            Duration delay,
            Optional<Duration> timeToLive,
            Optional<String> dedupeId,
            Optional<String> orderingKey,
            int requiredAcks) {
        this(
                payload,
                topic,
                headers,
                messageId,
                guarantee,
                priority,
                delay,
                timeToLive,
                dedupeId,
                orderingKey,
                requiredAcks,
                Optional.empty());
    }

    /** Creates a message with default options. */
    public static QueueMessage of(@Nullable Object payload) {
        return new QueueMessage(
                payload,
                Optional.empty(),
                Headers.NONE,
                Optional.empty(),
                Guarantee.AT_LEAST_ONCE,
                0,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                1);
    }

    public QueueMessage topic(String value) {
        return withNames(Optional.of(value), headers, messageId, dedupeId, orderingKey);
    }

    public QueueMessage headers(Headers all) {
        return withNames(topic, all, messageId, dedupeId, orderingKey);
    }

    public QueueMessage header(String name, String value) {
        return headers(headers.with(name, value));
    }

    /** Returns a copy with the given correlation id. */
    public QueueMessage correlationId(String id) {
        return header(Headers.CORRELATION_ID, id);
    }

    public QueueMessage messageId(Ulid id) {
        return withNames(topic, headers, Optional.of(id), dedupeId, orderingKey);
    }

    public QueueMessage guarantee(Guarantee promise) {
        return withDelivery(promise, requiredAcks, transactions, true, park);
    }

    public QueueMessage priority(int value) {
        return withSchedule(value, delay, timeToLive, deliverAt);
    }

    public QueueMessage delay(Duration wait) {
        return withSchedule(priority, wait, timeToLive, deliverAt);
    }

    public QueueMessage timeToLive(Duration life) {
        return withSchedule(priority, delay, Optional.of(life), deliverAt);
    }

    public QueueMessage dedupeId(String id) {
        return withNames(topic, headers, messageId, Optional.of(id), orderingKey);
    }

    public QueueMessage orderingKey(String key) {
        return withNames(topic, headers, messageId, dedupeId, Optional.of(key));
    }

    public QueueMessage requiredAcks(int receivers) {
        return withDelivery(guarantee, receivers, transactions, guaranteeSet, park);
    }

    public QueueMessage deliverAt(Instant time) {
        return withSchedule(priority, delay, timeToLive, Optional.of(time));
    }

    /**
     * Returns a copy that joins or ignores the caller's transaction, whatever the injected client's
     * mode.
     */
    public QueueMessage transactions(TransactionMode mode) {
        return withDelivery(guarantee, requiredAcks, Optional.of(mode), guaranteeSet, park);
    }

    /**
     * Returns a copy that is parked, or refused, while its queue has no owner.
     *
     * @since 0.2
     */
    public QueueMessage park(boolean value) {
        return withDelivery(guarantee, requiredAcks, transactions, guaranteeSet, value);
    }

    // No draft as in other records: this one is copied for each message, and the JIT compiler does
    // not remove the allocation of a draft this large.

    private QueueMessage withNames(
            Optional<String> topic,
            Headers headers,
            Optional<Ulid> messageId,
            Optional<String> dedupeId,
            Optional<String> orderingKey) {
        return new QueueMessage(
                payload,
                topic,
                headers,
                messageId,
                guarantee,
                priority,
                delay,
                timeToLive,
                dedupeId,
                orderingKey,
                requiredAcks,
                deliverAt,
                transactions,
                guaranteeSet,
                park);
    }

    private QueueMessage withSchedule(
            int priority,
            Duration delay,
            Optional<Duration> timeToLive,
            Optional<Instant> deliverAt) {
        return new QueueMessage(
                payload,
                topic,
                headers,
                messageId,
                guarantee,
                priority,
                delay,
                timeToLive,
                dedupeId,
                orderingKey,
                requiredAcks,
                deliverAt,
                transactions,
                guaranteeSet,
                park);
    }

    private QueueMessage withDelivery(
            Guarantee guarantee,
            int requiredAcks,
            Optional<TransactionMode> transactions,
            boolean guaranteeSet,
            boolean park) {
        return new QueueMessage(
                payload,
                topic,
                headers,
                messageId,
                guarantee,
                priority,
                delay,
                timeToLive,
                dedupeId,
                orderingKey,
                requiredAcks,
                deliverAt,
                transactions,
                guaranteeSet,
                park);
    }
}
