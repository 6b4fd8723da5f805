package io.mpreg.engine.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.backup.QueueHomes;
import io.mpreg.engine.queue.cluster.OwnerRequests;
import io.mpreg.engine.queue.cluster.consume.ConsumerRequest;
import io.mpreg.engine.queue.cluster.send.OrderedSender;
import io.mpreg.engine.queue.cluster.send.SendOptions;
import io.mpreg.engine.queue.host.QueueEditor;
import io.mpreg.engine.queue.host.UnusedQueues;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The port through which a name leads to its queue, on this node or on another member. A node has
 * either a {@link LonePlacement} or a {@link ClusterPlacement}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
interface QueuePlacement
        extends QueueOwnership,
                QueueHomes,
                OrderedSender.Destinations,
                UnusedQueues.Owner,
                AutoCloseable {

    /** The consumers of one client. A new one takes the place of the one with its id. */
    interface ConsumerScope {
        /** The number of consumers after which a scope forgets those that have ended. */
        int TIDY_EVERY = 64;

        NodeConsumer attach(ConsumerRequest request);
    }

    QueueReplicas replicas();

    /** Returns the id of this node, if it is a member of a cluster. */
    Optional<String> node();

    // Definitions

    /** Returns whether this or any other node has a queue. */
    boolean exists(String name);

    /**
     * Creates a queue for a client, which is null if it is the node; returns false if it exists.
     */
    boolean create(QueueSpec spec, @Nullable Permissions by);

    /**
     * Creates a subscription queue, in a cluster with at least some replicas; returns false if it
     * exists.
     */
    boolean create(String name, QueueSubscription subscription, int replicas);

    /**
     * Returns a queue of the node's own store, which is created and introduced to the cluster if it
     * is missing.
     */
    LiveQueue restore(String name, QueueSubscription subscription);

    /** Returns the durable name that a queue on any node collects for. */
    Optional<QueueSubscription> subscription(String name);

    /** Returns the bindings of a queue; none if it does not exist. */
    List<QueueBinding> bindingsOf(String name);

    /** Waits until this node knows a queue, or can tell that there is none. */
    void awaitKnown(String name);

    /** Adds a listener for the names of queues that may have changed. It must not block. */
    void watch(Consumer<String> listener);

    /** Returns whether a node is this one, or a member of its cluster. */
    boolean isPresent(String node);

    /** Returns whether no node of the cluster is away. */
    default boolean areAllPresent() {
        return true;
    }

    /** Waits until the other members know this node's temporary queues and their bindings. */
    default void announceTemporaries() {}

    /** Waits for a queue that an earlier send is about to create. */
    void awaitCreation(String name);

    // Sends

    /**
     * Throws if this node knows that a queue would refuse a copy now. It reserves nothing and asks
     * no other node. A fan-out checks all its queues, and then sends {@linkplain
     * SendOptions#admitted admitted} copies.
     *
     * @param park true if the copy may wait on this node's disk for an absent owner
     * @param copy is called only if the size alone does not decide
     */
    void checkRoom(String name, int size, boolean park, Supplier<QueueSend> copy);

    /** Throws unless all nodes recognise a send by its stamp. */
    default void requireStamps() {}

    /** Waits for the outcome of a send. */
    <T> T awaitSend(CompletableFuture<T> sent);

    /** Returns whether this node has joined its cluster since its start, or serves without it. */
    boolean hasJoined();

    /** Waits a bounded time for the members' verdict on the age of the data folder. */
    default void awaitFolderCheck() {}

    /**
     * Returns the words after "it is" if work that began at a time stems from an old copy of the
     * folder.
     */
    default Optional<String> whyHeldBack(long since) {
        return Optional.empty();
    }

    /**
     * Returns whether this node has not known all bindings since its start, as one of a pair that
     * serves alone.
     */
    boolean lacksBindings();

    /** Returns whether this node knows all queues and bindings, and holds no earlier message. */
    boolean knowsAll();

    /** Routes a message of a size as soon as this node {@link #knowsAll}. */
    <T> CompletableFuture<T> whenKnown(int size, Supplier<CompletableFuture<T>> routing);

    /** Returns whether a node serves a queue now. */
    boolean hasOwner(String name);

    /** Returns a measure of the time in which a queue would deliver one more message. */
    double drainTime(String name);

    // Writes to this node's own store

    /**
     * Pins the queue that takes a transaction's messages for a name: its own, or its parking queue.
     */
    @Nullable LiveQueue pinDestination(String name);

    /** Pins the queue that takes a transaction's messages that have no queue. */
    LiveQueue pinUnroutable();

    // Work at a queue's owner

    ConsumerScope newConsumerScope();

    /** Opens the way to held acknowledgements. Called once. */
    QueueHolds openHolds();

    /** Runs an operation at the owner of its queue. */
    <R> CompletableFuture<R> atOwner(OwnerRequests.Call<?, R> call);

    /**
     * Waits for the outcome of an operation.
     *
     * @param storeTimeoutMs the limit on a node that is alone; in a cluster the loss of the owner
     *     ends the wait
     */
    <T> T await(CompletableFuture<T> outcome, long storeTimeoutMs);

    default <T> T await(CompletableFuture<T> outcome) {
        return await(outcome, StoreWait.TIMEOUT_MS);
    }

    /** Waits until work has ended in any way, and for other nodes no longer than a limit. */
    default void awaitDone(CompletableFuture<?> work, Duration limit) {
        await(work.handle((done, failure) -> true));
    }

    @Override
    void close();

    /** Makes a binding of the node's configuration, and its queue if that is missing. It blocks. */
    default void declare(QueueBinding binding) {
        String queue = binding.queue();
        if (!exists(queue)) {
            // The default number of replicas does not apply to queues that the node creates itself.
            // This one is for an application, so pass the number explicitly.
            int replicas = served().replicas(QueueSpec.named(queue));
            create(QueueSpec.builder(queue).replicas(replicas).build(), null);
        }
        QueueEditor editor =
                editor(queue).orElseThrow(() -> MpregRequestException.notFound("queue", queue));
        if (!editor.has(binding)) {
            editor.bind(binding);
        }
    }

    /** Returns whether the bindings of the node's configuration have been made. */
    default boolean hasDeclared() {
        return true;
    }
}
