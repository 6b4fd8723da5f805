package io.mpreg.engine.rpc;

import io.mpreg.api.Headers;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.spi.Belonging;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.cluster.ClusterRpc;
import io.mpreg.engine.rpc.cluster.LateTries;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.provider.LateValues;
import io.mpreg.engine.rpc.provider.StepQuery;
import io.mpreg.engine.rpc.remote.StoreRoute;
import io.mpreg.engine.rpc.v050.OlderKeepers;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The peers of the workflows of a node, which may be alone. */
record NodePeers(KeptCalls durable, LateTries tries, @Nullable ClusterRpc cluster)
        implements WorkflowPeers {
    @Override
    public CompletableFuture<Optional<String>> stillRuns(StepQuery step) {
        return tries.anywhere(step);
    }

    @Override
    public CompletableFuture<Optional<LateValues.Found>> lateValue(String key) {
        return tries.value(key);
    }

    @Override
    public CompletableFuture<Boolean> deliver(SentSignal signal, ClientContext by) {
        return new ClientWorkflows(durable, cluster, by).deliver(signal);
    }

    @Override
    public CompletableFuture<Boolean> cancel(String requestId, ClientContext by) {
        return new ClientWorkflows(durable, cluster, by).cancelIfKnown(requestId);
    }

    @Override
    public CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict) {
        if (durable.own().hurrySignals(address)) {
            return CompletableFuture.completedFuture(Optional.of(StoreRoute.ON_ITS_WAY));
        }
        return cluster == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : cluster.requests().keptSignal(address, strict);
    }

    @Override
    public CompletableFuture<Optional<String>> keptEvent() {
        return cluster == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : cluster.requests().keptEvent();
    }

    @Override
    public Belonging belonging() {
        return cluster == null ? Belonging.SURE : cluster.belonging();
    }

    @Override
    public CompletableFuture<Optional<WorkflowState>> watchAhead(String id, ClientContext by) {
        return cluster == null
                ? watch(id, by)
                : OlderKeepers.hideEnd(cluster.releaseGate(), () -> watch(id, by));
    }

    @Override
    public long idReview() {
        return cluster == null ? 0 : cluster.idReview();
    }

    @Override
    public CompletableFuture<?> bury(SentSignal signal, String reason) {
        return CompletableFuture.completedFuture(
                        new Headers(
                                Map.of(
                                        "mpreg.request",
                                        signal.requestId(),
                                        "mpreg.signal",
                                        signal.name())))
                .thenComposeAsync(
                        headers ->
                                durable.services()
                                        .queues()
                                        .bury(headers, signal.payload(), reason, signal.id()),
                        durable.services().host().platform().workers());
    }

    @Override
    public CompletableFuture<Optional<WorkflowState>> watch(String requestId, ClientContext by) {
        return new ClientWorkflows(durable, cluster, by).watch(requestId);
    }

    @Override
    public void announce(String requestId) {
        durable.services().workflows().expectations().announce(requestId);
        if (cluster != null) {
            cluster.announce(requestId);
        }
    }

    @Override
    public boolean runsStages() {
        return cluster == null || !OlderKeepers.mayExist(cluster.releaseGate());
    }

    @Override
    public CompletableFuture<Optional<WorkflowPosition>> position(
            String requestId, ClientContext by) {
        return runsStages()
                ? new ClientWorkflows(durable, cluster, by).position(requestId)
                : CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletableFuture<Optional<WorkflowReport>> report(String requestId, ClientContext by) {
        return new ClientWorkflows(durable, cluster, by).status(requestId);
    }

    @Override
    public CompletableFuture<?> submitChild(
            RpcRequest request, UnaryOperator<StoredCall> asChild, ClientContext by) {
        return new ClientWorkflows(durable, cluster, by).submitChild(request, asChild);
    }

    @Override
    public boolean isAlone() {
        return cluster == null;
    }
}
