package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.MemberOutboxes;
import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.Belonging;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.OutboxPolicy;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.QueueLeaders;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.search.SingleStores;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.rpc.spi.RpcHost;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The part of RPC that connects one node to the others. It must be created before the cluster
 * starts.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClusterRpc {
    private final RpcHost host;
    private final Cluster cluster;
    private final MemberOutboxes outboxes;
    private final OutgoingCalls outgoing;
    private final IncomingCalls incoming;
    private final FunctionCatalog functions;
    private final RemoteRequests requests;
    private final ReplicatedCalls replicated;
    private final SingleStores singles;
    private final RetiredStores retired;
    private final WorkflowMembers members;
    private final ClusterStores stores;

    public ClusterRpc(
            RpcHost host,
            Cluster cluster,
            Providers providers,
            KeptCalls durable,
            QueueLeaders leaders,
            ClientContext own) {
        OpenRequests open = durable.services().requests();
        this.host = host;
        this.cluster = cluster;
        // The limits of requests bound calls, results and cancellations; this one, the refusals.
        outboxes =
                cluster.outboxes(
                        Lane.CALLS,
                        OutboxPolicy.dropBeyond(
                                cluster.settings().laneBytes(), host.requestMemory()));
        outgoing = new OutgoingCalls(cluster, outboxes, host.platform().clock());
        incoming = new IncomingCalls(host, cluster, outboxes, providers, open.resultCache());
        functions = new FunctionCatalog(host, cluster, providers, outgoing);
        ClientContext answering =
                new ClientContext(own.caller(), own.codec(), own.gate(), cluster.workers());
        replicated = new ReplicatedCalls(cluster, leaders, durable, answering);
        singles = new SingleStores(cluster, durable, replicated, answering);
        retired = new RetiredStores(cluster, durable.own(), replicated, singles::markThisNode);
        requests = new RemoteRequests(cluster, replicated, retired, singles);
        members =
                new WorkflowMembers(
                        cluster,
                        providers.steps(),
                        durable.services().workflows().expectations(),
                        host.platform().clock());
        stores = new ClusterStores(cluster, durable.own(), replicated);
        open.nameNodeInIds();
    }

    public ClusterStores stores() {
        return stores;
    }

    public ReleaseGate releaseGate() {
        return cluster.releaseGate();
    }

    public RequestMoves moves() {
        return singles.moves();
    }

    public FunctionCatalog functions() {
        return functions;
    }

    /** Returns the nodes that have stopped in order, but have kept open workflows. */
    public List<String> stoppedWithWork() {
        return singles.stoppedWithWork();
    }

    public Belonging belonging() {
        return cluster.standing().belonging();
    }

    /** Answers {@link WorkflowPeers#idReview}. */
    public long idReview() {
        return singles.idReview();
    }

    /** Tells the other stores that a workflow has begun or ended, unless they are all retired. */
    public void announce(String requestId) {
        if (!retired.all()) {
            members.announce(requestId);
        }
    }

    public WorkflowMembers members() {
        return members;
    }

    /** Sets the registry that marks the nodes with workflows. */
    public void markIn(Registry registry) {
        singles.follow(registry);
        retired.follow(registry);
        replicated.follow(registry);
    }

    public RemoteRequests requests() {
        return requests;
    }

    /**
     * Returns a future that completes when the other nodes know this node's functions and their
     * topics.
     */
    public CompletableFuture<Void> announced() {
        return CompletableFuture.allOf(cluster.catalog().propagated(), host.router().announced());
    }

    /** Reports each metric with its name. */
    public void metrics(BiConsumer<String, Supplier<? extends Number>> registry) {
        outgoing.metrics(registry);
        incoming.metrics(registry);
        registry.accept("rpc.cluster.waiting", outboxes::size);
    }

    /** Stops running replicated requests. */
    public void close() {
        replicated.close();
    }
}
