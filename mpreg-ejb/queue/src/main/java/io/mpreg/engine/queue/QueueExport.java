package io.mpreg.engine.queue;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.TransitNames;
import io.mpreg.engine.queue.spi.client.OrderedSends;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The queues' port to other clusters. A send that leaves becomes an entry of a link queue. Its name
 * is a topic if it has a strategy, and otherwise a queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface QueueExport {

    /** The prefix of the link queues; the target cluster follows. */
    String LINK_QUEUES = TransitNames.LINK;

    /** The port of a node without federation, to which the default methods belong. */
    QueueExport NONE = new QueueExport() {};

    /**
     * The places of a send.
     *
     * @param here whether this cluster's queues get it
     */
    record Diversion(List<String> linkQueues, boolean here) {
        public static final Diversion NONE = new Diversion(List.of(), true);
    }

    /**
     * Chooses the clusters of a send.
     *
     * @param servedHere tells by the name whether this cluster has the queue, or a binding for the
     *     topic
     * @throws io.mpreg.api.MpregException if no rule lets it go to the cluster that its header
     *     names
     */
    default Diversion divert(
            Caller sender,
            String name,
            Optional<SendStrategy> strategy,
            Headers headers,
            Predicate<String> servedHere) {
        return Diversion.NONE;
    }

    /** Returns the entry of a link queue for a checked message that has its id. */
    default QueueMessage entry(
            String linkQueue,
            String name,
            Optional<SendStrategy> strategy,
            QueueMessage message,
            MessageContent content) {
        return message;
    }

    /** Throws if this node knows that a link queue is full. */
    default void checkRoom(String linkQueue) {}

    /** Stores an entry; an admitted one has passed {@link #checkRoom}, and may exceed the limit. */
    default CompletableFuture<SendReceipt> store(
            String linkQueue, QueueMessage entry, boolean admitted) {
        throw new IllegalStateException("no send is diverted to " + linkQueue);
    }

    /** Returns whether a send that asks for parking comes from another cluster. */
    default boolean isArrival(Caller sender, Headers headers) {
        return false;
    }

    /** Sends a checked message from another cluster, or holds it until its queue takes it. */
    default CompletableFuture<SendReceipt> deliver(OrderedSends.Send send) {
        throw new IllegalStateException("nothing arrives for " + send.queue());
    }
}
