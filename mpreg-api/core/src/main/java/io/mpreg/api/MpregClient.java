package io.mpreg.api;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.declaration.DeclarationClient;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.workflow.WorkflowClient;

/**
 * The entry point to the RPC, topics, queues and cache of a node.
 *
 * <pre>{@code
 * @Inject MpregClient mpreg;
 *
 * void placed(Order order) {
 *     mpreg.topics().publish("orders.placed", order);
 *     mpreg.queues().send("invoices", order);
 *     double total = mpreg.rpc().call("prices.total", order.lines()).as(Double.class);
 *     mpreg.cache("orders").put(order.id(), order);
 * }
 * }</pre>
 *
 * <p>The same interface works in the node's own server, through the bridge, and over WebSocket; see
 * {@link #attachment()}. The nodes of a cluster share functions, publications, queues and cache
 * regions.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Transactions.</b> With {@link io.mpreg.api.jta.TransactionMode#JOIN}, the sends,
 * publications, cache invalidations and durable calls of an injected client take effect with the
 * commit of the caller's transaction.
 *
 * <p><b>Failure.</b> Operations fail with an {@link MpregException}, which carries a code. An
 * injected client may be used before its node is up: an operation then waits for {@code
 * mpreg.client.patience} before it fails with {@link ErrorCode#UNAVAILABLE}.
 *
 * @since 0.1
 */
public interface MpregClient {

    /** Returns the client that calls and provides functions. */
    RpcClient rpc();

    /**
     * Returns the typed way to define workflows and to send them signals.
     *
     * @since 0.4
     */
    default WorkflowClient workflows() {
        return new WorkflowClient(rpc());
    }

    /** Returns the client that publishes and subscribes. */
    TopicClient topics();

    /** Returns the client that sends to queues and consumes from them. */
    QueueClient queues();

    /** Returns the replicas of the cluster's queues. */
    default ReplicaClient replicas() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node has no replicated queues; upgrade the node");
    }

    /**
     * Returns the client of a cache region. The first write creates the region.
     *
     * @param region 1 to 200 characters of the topic grammar
     */
    CacheClient cache(String region);

    /** Returns the client for locks and leadership. */
    default LockClient locks() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no locks; upgrade the node");
    }

    /** Returns the client for durable counters. */
    default CounterClient counters() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no counters; upgrade the node");
    }

    /** Returns the client for timelines, health and metrics. */
    MonitorClient monitor();

    /**
     * Lists the receivers of a publication on this topic in all systems, with reasons, and sends
     * nothing. The list includes bound queues, which {@code sendVia} always reaches and a
     * publication reaches only with a guarantee.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} if the topic is not valid
     */
    Explanation explain(String topic);

    /**
     * Lists the receivers of a message of the given kind on this topic, with reasons.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} if the topic is not valid
     */
    default Explanation explain(String topic, RouteKind kind) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node explains only publications; upgrade the node");
    }

    /**
     * Lists the receivers of a publication with the given guarantee, with reasons. Every guarantee
     * except {@link Guarantee#FIRE_AND_FORGET} includes the queues bound to the topic.
     *
     * @throws MpregRequestException {@link ErrorCode#BAD_REQUEST} if the topic is not valid
     */
    default Explanation explain(String topic, Guarantee guarantee) {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node explains only publications; upgrade the node");
    }

    /** Returns the client for the links and rules between this cluster and others. */
    default FederationClient federation() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no federation; upgrade the node");
    }

    /** Returns the client that reads and changes the node's routing policies. */
    default RoutingClient routing() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST,
                "this client's node has no routing policies; upgrade the node");
    }

    /**
     * Returns the client that prepares transactions, and lists and decides undecided ones.
     *
     * @since 0.2
     */
    default TransactionClient transactions() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no transactions; upgrade the node");
    }

    /**
     * Returns the client for schedules, which send one message in the cluster at each due time.
     *
     * @since 0.3
     */
    default ScheduleClient schedules() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no schedules; upgrade the node");
    }

    /**
     * Returns the client that declares the consumer groups, persistent names and functions by topic
     * that code registers, so that they never expire.
     *
     * @since 0.6
     */
    default DeclarationClient declarations() {
        throw MpregException.of(
                ErrorCode.BAD_REQUEST, "this client's node has no declarations; upgrade the node");
    }

    /**
     * Returns the edition whose defaults this client has.
     *
     * @since 0.5
     */
    default Edition edition() {
        return Edition.DEFAULT;
    }

    /** Returns the node that this client talks to. */
    NodeInfo node();

    /** Returns the way this client reaches its node. */
    Attachment attachment();
}
