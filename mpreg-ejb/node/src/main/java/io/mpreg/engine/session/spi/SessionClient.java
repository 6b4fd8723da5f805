package io.mpreg.engine.session.spi;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.lock.NodeCounters;
import io.mpreg.engine.pubsub.Burst;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.schedule.NodeSchedules;
import io.mpreg.engine.traffic.TrafficMeter;
import io.mpreg.engine.transaction.LocalTransactions;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.topic.Rejection;
import java.util.Optional;
import java.util.Set;

/**
 * A session's view of the node: an in-VM client with extra methods for the protocol. Values are raw
 * payloads, and listeners and functions run on the node's workers.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface SessionClient extends MpregClient {

    /** Returns the permissions under which this client acts. */
    Permissions permissions();

    /** Returns the meter of this client. */
    default TrafficMeter traffic() {
        return TrafficMeter.NONE;
    }

    @Override
    NodeQueueClient queues();

    @Override
    SessionRpc rpc();

    @Override
    NodeSchedules schedules();

    @Override
    LocalTransactions transactions();

    /** Returns the cluster; empty for a node that is configured to be alone. */
    default Optional<Cluster> cluster() {
        return Optional.empty();
    }

    /** Returns the registry of the cluster and its repairs, also for a node that is alone. */
    ClusterAdministration clusterAdministration();

    /** Returns whether a queue's definition is known to this node alone. */
    default boolean isProvisionalQueue(String queue) {
        return false;
    }

    /** Ends the messages that one of the caller's persistent names has sent, up to a mark. */
    void acknowledge(String durable, long mark);

    /** Rejects the message with a mark, and returns the last mark that is void now; 0 for none. */
    long reject(String durable, long mark, Rejection rejection);

    /** Keeps the message with a mark for a subscriber that can decode it. */
    void unreadable(String durable, long mark, String error);

    /** Returns whether one of the caller's persistent names is known to this node alone. */
    default boolean isProvisionalName(String durable) {
        return false;
    }

    /**
     * Returns whether the node has changes of definitions that the registry of its cluster lacks.
     */
    default boolean hasProvisionalChanges() {
        return false;
    }

    /**
     * Returns the operations on leases, which the caller renews itself.
     *
     * @param client the name of their holder, if the caller is no user
     */
    LeaseService leases(String client);

    @Override
    NodeCounters counters();

    /** Returns a burst, which groups consecutive publications of this session. */
    Burst burst();

    /** Returns a client for a region that uses the given correlation id. */
    CacheClient cache(String region, Optional<String> correlation);

    /** Returns the names of all cache regions. */
    Set<String> regions();

    /** Explains the routing of one kind of message, or of any publication if no kind is given. */
    default Explanation explain(String topic, Optional<MessageKind> kind) {
        return explain(topic, kind, Router.assumed(kind));
    }

    /** Explains the routing of a message with the given guarantee. */
    Explanation explain(String topic, Optional<MessageKind> kind, Guarantee guarantee);

    /**
     * Reports the end of the session, which leaves its open transactions undecided.
     *
     * @param last whether the client has closed it, and will not come back
     */
    default void disconnected(boolean last) {}

    /** Returns the strategy of a topic-routed send that names none. */
    default SendStrategy sendStrategy() {
        return SendStrategy.FANOUT_ALL;
    }
}
