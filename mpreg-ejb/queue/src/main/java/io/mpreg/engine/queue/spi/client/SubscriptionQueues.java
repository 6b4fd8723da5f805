package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.SubscriptionGauges;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The queues of persistent durable names, as pub/sub uses them. They differ from other queues: a
 * FIRE_AND_FORGET message is stored but gives way to later ones, a message replaces a waiting one
 * with its ordering key, and consumers have a {@link ConsumerSharing}.
 *
 * <p><b>Threads.</b> Thread-safe. Methods block for the store and for other nodes, unless they say
 * otherwise.
 */
public interface SubscriptionQueues {

    /** A listener for the subscription queues. It must not block. */
    interface Watcher {
        /** Reports that a queue may have been created, changed or deleted, on any node. */
        void changed(String queue);

        /** Reports a loss of a queue that this node serves. */
        void dropped(String queue, DroppedMessage message);
    }

    /** The ways in which a send meets a full queue. */
    enum WhenFull {
        REFUSE,
        /** The message has passed {@link SubscriptionQueues#checkRoom}, and exceeds the limit. */
        EXCEED,
        /** The message comes from another cluster, and waits in a holding queue. */
        HOLD
    }

    /** The ways in which a consumer's failed messages are repeated. */
    enum Retries {
        ORDINARY,
        /** By the option {@code LONG_RETRIES}. */
        LONG,
        /** The same with the option {@code SET_ASIDE}. */
        LONG_UNTIL_FULL;

        public static Retries of(boolean isLong, boolean setsAside) {
            return isLong ? (setsAside ? LONG_UNTIL_FULL : LONG) : ORDINARY;
        }
    }

    /** A message for a queue. */
    record Entry(Ulid id, MessageContent content, DeliveryTerms terms) {}

    /** Reports the present queues, and then each change. */
    void watch(Watcher watcher);

    NameStanding standing();

    /** Returns the definition that this node knows, without blocking. */
    Optional<QueueSubscription> find(String queue);

    /** Waits until this node knows the queues of its cluster, or may act without them. */
    void awaitDefinition(String queue);

    /**
     * Creates a queue, which all nodes then know; returns false if it exists.
     *
     * @param replicas the least that it gets in a cluster, whatever the configuration says
     */
    boolean create(String queue, QueueSubscription subscription, int replicas);

    /** Changes a definition, and fails with {@code NOT_FOUND} if there is none. */
    void change(String queue, UnaryOperator<QueueSubscription> change);

    void delete(String queue);

    /**
     * Stores messages in a queue of this node's own store, before the node meets its cluster. It
     * creates the queue if necessary, and leaves out the messages that an earlier call has stored.
     */
    void restore(String queue, QueueSubscription subscription, Iterator<Entry> messages);

    /** Sends a message behind this node's earlier ones. It waits only for room in the store. */
    CompletableFuture<SendReceipt> send(String queue, Entry message, WhenFull whenFull);

    /** Throws if this node knows that a queue would refuse a message, without blocking. */
    void checkRoom(String queue, int size, Supplier<Entry> message);

    /** Waits for outcomes of {@link #send}, and throws their failure. */
    void await(CompletableFuture<?> sent);

    /**
     * Attaches a consumer, whose listener runs on the node's workers. Each delivery that reaches
     * the sink costs one credit. At a persistent name, a rejection for another try settles the
     * later deliveries too, which come again behind that message.
     */
    NodeConsumer attach(
            String queue,
            String id,
            ConsumerSharing sharing,
            Retries retries,
            DeliverySink<NodeDelivery> sink);

    /** Returns the number of waiting messages. */
    long depth(String queue);

    /**
     * Returns whether a queue has no consumer, and is known never to have had more than a number of
     * them.
     */
    boolean isUnused(String queue, int consumers);

    /** Passes the waiting messages to a sink, in order. */
    void browse(String queue, Consumer<WaitingMessage> sink);

    /** Returns whether this node owns or leads a queue, without blocking. */
    boolean isServed(String queue);

    /**
     * Returns whether this node's store has messages of a queue that is at home elsewhere by now,
     * without blocking.
     */
    boolean hasPartToMerge(String queue);

    /** Returns the state of a queue that this node serves, without blocking. */
    Optional<SubscriptionGauges> gauges(String queue);

    /** Returns whether this node has all definitions of its cluster, without blocking. */
    boolean isCurrent();

    /** Returns whether a node is this one or a member of its cluster, without blocking. */
    boolean isPresent(String node);

    /** Returns whether no node of the cluster is away, without blocking. */
    boolean areAllPresent();

    /** Returns whether only this node knows a queue's definition, without blocking. */
    boolean isProvisional(String queue);
}
