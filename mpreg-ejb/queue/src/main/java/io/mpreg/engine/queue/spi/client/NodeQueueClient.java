package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.wire.queue.StreamForms;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * A queue client inside the node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface NodeQueueClient extends QueueClient {

    /** Creates a temporary queue that ends with a session, not with its application. */
    SessionQueue createForSession(QueueType type);

    /**
     * Takes over the temporary queue of an earlier session of the same user.
     *
     * @throws io.mpreg.api.MpregRequestException {@code NOT_FOUND} if this node has no such queue
     *     with that key
     */
    SessionQueue takeOver(String queue, String key);

    /** Starts a consumer of raw payloads, with the checks of {@code consume}. */
    NodeConsumer attach(
            ConsumerSpec spec, boolean longRetries, DeliverySink<NodeDelivery> listener);

    /** Reads a page of a stream, and returns the frame of its last block. */
    byte[] readInBlocks(StreamForms.Read read, PageSink sink);

    /** Starts a pull consumer of raw payloads, with the checks of {@code openPull}. */
    NodeTakes attachPull(
            ConsumerSpec spec, boolean longRetries, DeliverySink<NodeDelivery> listener);

    /**
     * Starts a pull consumer that any number of workers share. A queue with a single active
     * consumer refuses it.
     *
     * @param maxBytes the payloads after which a take ends, if the queue is on this node
     */
    NodeTakes attachShared(
            ConsumerSpec spec,
            boolean longRetries,
            long maxBytes,
            DeliverySink<NodeDelivery> listener);

    /** Works like {@link NameStanding#isOrphan(String, String)}. It does not block. */
    boolean isOrphan(String queue, String group);

    /**
     * Lists a page of waiting messages.
     *
     * @param sink returns false if the message does not fit; it must accept the first one
     * @return the next cursor; empty after the last page
     */
    Optional<String> browse(QueuePage page, Predicate<WaitingMessage> sink);

    /**
     * Lists a page of dead letters, as {@link #browse(QueuePage, Predicate)} does.
     *
     * @param ids the message ids to list; empty for all
     */
    Optional<String> deadLetters(QueuePage page, Collection<Ulid> ids, Predicate<DeadLetter> sink);

    /**
     * Returns the records of a queue of durable requests, the same instance for one period. It is
     * empty unless this node holds or leads that queue now, and for every client but the node's
     * own. It does not block.
     */
    Optional<RecordQueue> records(String queue);

    /**
     * Removes the oldest message of a queue without consumers, and yields its id; empty if there is
     * none. It does not block, and completes on a thread of the node.
     *
     * @param spared the ids of messages that must stay
     */
    CompletionStage<Optional<Ulid>> dropOldest(String queue, List<Ulid> spared);

    /**
     * Throws if this node knows that a queue would refuse the encoded copy of a fan-out. It does
     * not block.
     */
    void checkRoom(String queue, QueueMessage copy);

    /** Throws if a message would be deleted before it is due. It does not block. */
    void refuseIfNeverDue(String queue, QueueMessage message);

    /**
     * Sends the copy of a fan-out.
     *
     * @param admitted true if it has passed {@link #checkRoom}, and so may exceed the limit
     * @param waits true to block for the outcome; the caller's thread may then do the write
     */
    CompletableFuture<SendReceipt> sendCopy(
            String queue, QueueMessage copy, boolean admitted, boolean waits);

    /**
     * Stores a dead letter in the queue of the unroutable messages. It is parked while that queue
     * is out of reach.
     *
     * @param key tells a repetition within the dedupe window of that queue
     */
    CompletableFuture<SendReceipt> bury(
            Headers headers, Payload payload, String reason, String key);
}
