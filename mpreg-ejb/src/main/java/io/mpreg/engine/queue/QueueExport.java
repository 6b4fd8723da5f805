package io.mpreg.engine.queue;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.MessageContent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The queues' port to other clusters. A send that leaves becomes an entry of a link queue. Its name
 * is a topic if it has a strategy, and otherwise a queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface QueueExport {

    /** The prefix of the link queues; the target cluster follows. */
    String LINK_QUEUES = "mpreg.federation.link.";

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
     * @param servedHere whether this cluster has the queue, or a binding for the topic
     * @throws io.mpreg.api.MpregException if no rule lets it go to the cluster that its header
     *     names
     */
    Diversion divert(
            Caller sender,
            String name,
            Optional<SendStrategy> strategy,
            Headers headers,
            BooleanSupplier servedHere);

    /** Returns the entry of a link queue for a checked message that has its id. */
    QueueMessage entry(
            String linkQueue,
            String name,
            Optional<SendStrategy> strategy,
            QueueMessage message,
            MessageContent content);

    CompletableFuture<SendReceipt> store(String linkQueue, QueueMessage entry);

    /** Returns a message with the guarantee that it needs if it comes from another cluster. */
    QueueMessage arriving(Caller sender, QueueMessage message);
}
