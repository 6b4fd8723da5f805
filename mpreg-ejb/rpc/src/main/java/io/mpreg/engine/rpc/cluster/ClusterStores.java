package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.ReleaseGate;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.spi.SavedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The stores of requests in a cluster, as a backup reads and a restore fills them.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public final class ClusterStores {
    private static final MemberQuestion<SavedRequest.Query, SavedRequest.Page> SAVE =
            ReplicatedCalls.saveQuestion(FrameType.CALLS_SAVE);

    private final Cluster cluster;
    private final ReplicatedCalls replicated;

    ClusterStores(Cluster cluster, QueuedCalls own, ReplicatedCalls replicated) {
        this.cluster = cluster;
        this.replicated = replicated;
        cluster.questions().answer(SAVE, own::saved);
    }

    /**
     * Returns the ways to read the stores of some nodes. The replicated one comes last, since
     * requests move there.
     */
    public List<Function<SavedRequest.Query, CompletableFuture<SavedRequest.Page>>> readers(
            Set<String> nodes) {
        List<Function<SavedRequest.Query, CompletableFuture<SavedRequest.Page>>> all =
                new ArrayList<>();
        cluster.members().stream()
                .filter(member -> nodes.contains(member.node()))
                .forEach(member -> all.add(query -> cluster.questions().ask(member, SAVE, query)));
        replicated
                .host()
                .filter(member -> nodes.contains(member.node()))
                .ifPresent(any -> all.add(replicated::saved));
        return all;
    }

    /** Returns whether a node is still a member, so that its requests can be saved. */
    public boolean saves(String node) {
        return cluster.member(node).isPresent();
    }

    /** Returns the way into the replicated store, if new requests go there. */
    public Optional<Function<MoveStep, CompletableFuture<MoveStep.Answer>>> replicatedWriter() {
        return replicated.replicas() < 2
                ? Optional.empty()
                : Optional.of(
                        step ->
                                step.kind() == MoveStep.Kind.FACT
                                                || step.kind() == MoveStep.Kind.ADOPT
                                        ? replicated.send(step)
                                        : replicated.sendPatiently(step));
    }

    public ReleaseGate releaseGate() {
        return cluster.releaseGate();
    }
}
