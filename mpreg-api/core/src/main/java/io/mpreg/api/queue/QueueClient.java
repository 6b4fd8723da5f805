package io.mpreg.api.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.pull.BrowsePage;
import io.mpreg.api.queue.pull.BrowseSpec;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The client that manages queues, sends to them and consumes from them.
 *
 * <pre>{@code
 * mpreg.queues().send("invoices", order);
 * Consumer consumer = mpreg.queues().consume("invoices", Order.class, delivery -> {
 *     print(delivery.body());
 *     delivery.ack();
 * });
 * }</pre>
 *
 * <p>A send returns once the message has the queue's {@link Durability}: by default, once it is on
 * stable storage.
 *
 * <p>A queue with a {@linkplain QueueSpec#retainTime retention} is a stream: it keeps its messages
 * after their acknowledgement. Its groups can {@linkplain ConsumerSpec#from(StreamPosition) begin}
 * in the past and be {@linkplain #seek moved}, and its messages can be {@linkplain #read read}
 * without a group.
 *
 * <p><b>Threads.</b> Thread-safe. Listeners run on threads of the server or the remote client, one
 * delivery at a time for each consumer.
 *
 * <p><b>Transactions.</b> With {@link io.mpreg.api.jta.TransactionMode#JOIN}, a send of an injected
 * client takes effect with the caller's commit. Other operations act at once.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#NOT_FOUND} for a missing queue, {@link
 * io.mpreg.api.ErrorCode#LIMIT_REACHED} if a full queue refuses a message, {@link
 * io.mpreg.api.ErrorCode#STORAGE} if stable storage fails.
 *
 * @since 0.1
 */
public interface QueueClient {

    /**
     * Creates a queue.
     *
     * @return false if it already exists. It stays unchanged, and a warning in the log lists any
     *     {@linkplain QueueSpec#differences differences} from {@code spec}
     */
    boolean create(QueueSpec spec);

    /**
     * Creates a queue that belongs to this client and ends with it. Its other settings are the
     * node's defaults, until {@link #configure} changes them.
     *
     * @throws io.mpreg.api.MpregLimitException if the client or the node has too many queues
     * @since 0.3
     */
    default TemporaryQueue createTemporary(QueueType type) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node has no temporary queues; upgrade the node");
    }

    /**
     * Changes the settings of an existing queue, and returns when the change is on stable storage.
     * On a full disk it applies at once, and is stored when there is space. Settings that {@code
     * spec} leaves empty stay as they are. No message is lost: a queue above its new depth refuses
     * sends until it has drained. A retention makes a stream of a FIFO queue, for good; a shorter
     * retention removes the messages beyond it.
     *
     * <p>For another number of replicas the queue is copied while it serves. The call waits 5 s for
     * that; if its result still has the former number, the change goes on.
     *
     * @return the new settings
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#CONFLICT} for another {@code
     *     type}, {@code durability} or {@code singleActive}, which cannot change
     * @since 0.2
     */
    default QueueSettings configure(QueueSpec spec) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node cannot configure queue '"
                        + spec.name()
                        + "'; upgrade the node");
    }

    /**
     * Removes a queue with everything in it.
     *
     * @return false if there was none
     */
    boolean delete(String queue);

    /**
     * Removes all waiting messages and returns their number. A stream loses all retained messages,
     * and its groups go on at its end.
     */
    long purge(String queue);

    /**
     * Removes waiting messages, ready or delayed, and returns when that has the queue's durability.
     * This cancels a delayed message. A message that a consumer has, and a dead letter, stay. It
     * needs the permission of {@link #purge}, and its time grows with the depth of the queue.
     *
     * @param messageIds at most 1000
     * @return the ids of the messages that were waiting, for at least one group
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#BAD_REQUEST} for a stream
     * @since 0.3
     */
    default List<Ulid> remove(String queue, List<Ulid> messageIds) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node cannot remove messages from queue '"
                        + queue
                        + "'; upgrade the node");
    }

    /** Pauses deliveries. The queue still accepts messages. */
    void pause(String queue);

    /** Resumes deliveries. */
    void resume(String queue);

    /** Returns the names of all queues, sorted. */
    List<String> list();

    /** Returns the settings and counts of a queue, if it exists. */
    Optional<QueueInfo> info(String queue);

    /**
     * Binds a queue to patterns; binding a pattern again replaces its options and its selector.
     *
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#BAD_SELECTOR} for a wrong
     *     selector
     */
    void bind(QueueBinding binding);

    /**
     * Removes bindings.
     *
     * @param patterns the patterns to remove; empty for all of the queue's
     * @return the number of bindings removed
     */
    int unbind(String queue, List<String> patterns);

    /** Sends a value with default options. */
    default SendReceipt send(String queue, @Nullable Object payload) {
        return send(queue, QueueMessage.of(payload));
    }

    /** Sends a message and waits until it has the queue's durability. */
    SendReceipt send(String queue, QueueMessage message);

    /** Sends without waiting. */
    CompletionStage<SendReceipt> sendAsync(String queue, QueueMessage message);

    /**
     * Sends by the node's strategy, {@code mpreg.queue.strategy}: by default one copy to each queue
     * that is bound to the topic.
     */
    default RoutedReceipt sendVia(String topic, @Nullable Object payload) {
        return sendVia(topic, QueueMessage.of(payload), SendStrategy.FANOUT_ALL);
    }

    /**
     * Works like {@link #sendVia(String, Object)} for a message with headers or options.
     *
     * @since 0.6
     */
    default RoutedReceipt sendMessageVia(String topic, QueueMessage message) {
        return sendVia(topic, message, SendStrategy.FANOUT_ALL);
    }

    /** Sends to the queues that the strategy selects from those bound to the topic. */
    RoutedReceipt sendVia(String topic, QueueMessage message, SendStrategy strategy);

    /** Sends to queues that are bound to a topic, without waiting. */
    CompletionStage<RoutedReceipt> sendViaAsync(
            String topic, QueueMessage message, SendStrategy strategy);

    /** Starts a consumer with default options. */
    default <T> Consumer consume(String queue, Class<T> type, DeliveryListener<T> listener) {
        return this.<T>consume(ConsumerSpec.of(queue), type, listener);
    }

    /**
     * Starts a consumer.
     *
     * @param type the type that payloads are converted to, in the consumer's class loader
     */
    <T> Consumer consume(ConsumerSpec spec, Type type, DeliveryListener<T> listener);

    /**
     * Starts a consumer that gets messages only while it takes them.
     *
     * @param spec the options, without a prefetch
     * @param type the type that payloads are converted to, in the consumer's class loader
     * @since 0.3
     */
    default <T> PullConsumer<T> openPull(ConsumerSpec spec, Type type) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node cannot take from queue '"
                        + spec.queue()
                        + "'; upgrade the node");
    }

    /**
     * Takes one message for the default group, with a {@link PullConsumer} that ends afterwards.
     * The caller settles the delivery. For more messages, keep a consumer from {@link #openPull}.
     *
     * @param wait the time to wait for a message; zero to take only one that waits already
     * @since 0.3
     */
    default <T> Optional<Delivery<T>> take(String queue, Class<T> type, Duration wait) {
        try (PullConsumer<T> consumer = openPull(ConsumerSpec.of(queue), type)) {
            return consumer.take(wait);
        }
    }

    /**
     * Consumes the messages routed to a pattern, from the queue named by {@link TopicQueues#name}.
     * The queue is created and bound if necessary, and outlives the consumer.
     */
    default <T> Consumer subscribeToTopicPattern(
            String pattern, Type type, DeliveryListener<T> listener) {
        return subscribeToTopicPattern(pattern, Optional.empty(), type, listener);
    }

    /**
     * Consumes the messages routed to a pattern, as a member of a group.
     *
     * @param group the consumer group. Each group gets every message, and its members share them
     */
    default <T> Consumer subscribeToTopicPattern(
            String pattern, Optional<String> group, Type type, DeliveryListener<T> listener) {
        String queue = TopicQueues.name(pattern);
        create(QueueSpec.named(queue));
        bind(QueueBinding.of(queue, pattern));
        ConsumerSpec spec = ConsumerSpec.of(queue);
        return consume(group.isPresent() ? spec.group(group.get()) : spec, type, listener);
    }

    /**
     * Creates a consumer group. From now on the queues of the patterns keep matching messages for
     * the group until it consumes them.
     *
     * @return the queues, in the order of the patterns, for {@link #consume} with this group
     */
    default List<String> createConsumerGroup(String group, List<String> patterns) {
        return patterns.stream()
                .map(
                        pattern -> {
                            // A consumer creates the group. It must give back any delivery it gets.
                            this.<Payload>subscribeToTopicPattern(
                                            pattern,
                                            Optional.of(group),
                                            Payload.class,
                                            delivery -> delivery.nack(Refusal.release()))
                                    .close();
                            return TopicQueues.name(pattern);
                        })
                .toList();
    }

    /** Returns the first waiting messages without consuming them. */
    List<WaitingMessage> browse(String queue, int limit);

    /**
     * Returns a page of waiting messages without consuming them.
     *
     * @since 0.3
     */
    default BrowsePage browse(BrowseSpec spec) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node cannot browse queue '"
                        + spec.queue()
                        + "' in pages; upgrade the node");
    }

    /** Returns the first dead letters of a queue. */
    List<DeadLetter> deadLetters(String queue, int limit);

    /**
     * Returns the first dead letters of a queue that have all of some carried values. It reads the
     * dead letters until it has enough.
     *
     * @since 0.6
     */
    default List<DeadLetter> deadLetters(String queue, Map<String, String> carried, int limit) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client cannot search the dead letters of queue '" + queue + "'");
    }

    /** Returns the dead letter with that id, if the queue has it. */
    Optional<DeadLetter> deadLetter(String queue, Ulid messageId);

    /**
     * Returns the exception of a dead letter's last attempt; empty if the queue has no such dead
     * letter, or that attempt was not rejected for an exception.
     *
     * @since 0.5
     */
    default Optional<ExceptionText> deadLetterException(String queue, Ulid messageId) {
        return Optional.empty();
    }

    /**
     * Sends dead letters again.
     *
     * @param messageIds the dead letters to send; empty for all
     * @param to the target queue; empty for their original queue
     * @return the number of messages sent
     */
    default int redrive(String queue, List<Ulid> messageIds, Optional<String> to) {
        RedriveSpec spec = RedriveSpec.of(messageIds);
        return redrive(queue, to.isPresent() ? spec.to(to.get()) : spec);
    }

    /**
     * Sends dead letters again and waits for the end. Stops early if the target queue accepts no
     * more. Any other early end, such as a move of the queue, is an exception whose details {@code
     * redriven} and {@code remaining} say how far it has come, if that is known.
     *
     * @return the number of messages sent
     */
    int redrive(String queue, RedriveSpec spec);

    /**
     * Sends dead letters again without waiting. The stage completes with the number of messages
     * sent.
     */
    CompletionStage<Integer> redriveAsync(String queue, RedriveSpec spec);

    /** Removes all dead letters of a queue and returns their number. */
    long purgeDeadLetters(String queue);

    /**
     * Moves a consumer group of a stream, forwards or backwards, also while it consumes. The group
     * gets every message from there on, whether or not it has acknowledged it before, in a new
     * {@linkplain Delivery#epoch epoch}. Deliveries that its consumers already have may still
     * arrive; settling them does not affect the new position.
     *
     * @param group the group, which is created if it is missing; empty for the default group
     * @return the place at which the group goes on, once that is on stable storage
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#BAD_REQUEST} if the queue is no
     *     stream
     * @since 0.3
     */
    default StreamStart seek(String queue, String group, StreamPosition from) {
        throw withoutStreams(queue);
    }

    /**
     * Reads a page of a stream. No group moves, and nothing needs an acknowledgement.
     *
     * @param limit the most messages, at least 1; a page may have fewer although more follow
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#BAD_REQUEST} if the queue is no
     *     stream
     * @since 0.3
     */
    default StreamPage read(String queue, StreamPosition from, int limit) {
        throw withoutStreams(queue);
    }

    /**
     * Reads a page of the messages of a stream whose topics match a pattern. A message without a
     * topic matches none.
     *
     * @param limit the most messages, at least 1; a page may have fewer, or none, although more
     *     follow
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#BAD_REQUEST} if the queue is no
     *     stream
     * @since 0.3
     */
    default StreamPage read(String queue, StreamPosition from, int limit, String pattern) {
        throw withoutStreams(queue);
    }

    /**
     * Removes a consumer group of a stream, with its position and its dead letters. The groups of a
     * stream never expire by themselves. A later consumer of that name begins a new group.
     *
     * <p>Of any other queue it removes only one of several groups that has ready messages and no
     * consumer, with its messages.
     *
     * @param group the group; empty for the default group
     * @return false if the stream has no such group
     * @throws io.mpreg.api.MpregRequestException {@link ErrorCode#CONFLICT} while the group has a
     *     consumer; {@link ErrorCode#BAD_REQUEST} if the queue is no stream and has no such group
     * @since 0.3
     */
    default boolean deleteGroup(String queue, String group) {
        throw withoutStreams(queue);
    }

    private static MpregException withoutStreams(String queue) {
        return MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node cannot use queue '"
                        + queue
                        + "' as a stream; upgrade the node");
    }
}
