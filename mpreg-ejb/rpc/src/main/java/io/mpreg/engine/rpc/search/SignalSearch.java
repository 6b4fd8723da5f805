package io.mpreg.engine.rpc.search;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.StoreRoute;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The search for a signal or event that another node keeps, before its wait times out.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
final class SignalSearch {
    private final Cluster cluster;
    private final RequestSearch others;
    private final ReplicatedCalls replicated;
    private final RequestIds ids;
    private final boolean awaitsAbsent;

    SignalSearch(
            Cluster cluster,
            RequestSearch others,
            ReplicatedCalls replicated,
            RequestIds ids,
            boolean awaitsAbsent) {
        this.awaitsAbsent = awaitsAbsent;
        this.cluster = cluster;
        this.others = others;
        this.replicated = replicated;
        this.ids = ids;
    }

    /**
     * Answers {@link WorkflowPeers#keptSignal} for the other stores. It fails on a node that is not
     * current, unless that node can do without the others.
     */
    CompletableFuture<Optional<String>> find(SignalAddress address, boolean strict) {
        RequestQuery query = RequestQuery.of(address);
        Set<String> unheard = new ConcurrentSkipListSet<>();
        // The replicated store comes last, since signals move there.
        return cluster.standing()
                .whenCurrent()
                .exceptionallyCompose(refusal -> goOnAlone(address, strict, refusal))
                .thenCompose(
                        current -> {
                            unheard.addAll(cluster.standing().away());
                            return others.holderOf(query, unheard::add);
                        })
                .thenCompose(
                        holder ->
                                holder.isPresent()
                                        ? CompletableFuture.completedFuture(true)
                                        : replicated
                                                .query(query)
                                                .thenApply(answer -> !answer.fields().isEmpty()))
                .thenCompose(
                        kept ->
                                kept
                                        ? CompletableFuture.completedFuture(
                                                Optional.of(StoreRoute.ON_ITS_WAY))
                                        : among(unheard, address, strict));
    }

    /**
     * Answers {@link WorkflowPeers#keptEvent}. Without replicas, it fails on a node that is not
     * current.
     */
    CompletableFuture<Optional<String>> findEvent() {
        return replicated.replicas() > 1 || !awaitsAbsent
                ? CompletableFuture.completedFuture(Optional.empty())
                : cluster.standing()
                        .whenCurrent()
                        .thenApply(
                                current ->
                                        cluster.standing().missing().stream()
                                                .sorted()
                                                .findFirst()
                                                .map(node -> away(node, "an event")));
    }

    /*
     * Without a majority, the registry's copy may be old. But a node whose ids are known has been a
     * member since this one started, so its orderly stop and its ids are the latest news of it.
     */
    private CompletableFuture<Void> goOnAlone(
            SignalAddress address, boolean strict, Throwable refusal) {
        if (!awaitsAbsent) {
            return CompletableFuture.completedFuture(null);
        }
        return ids.lastKnown(address.asId())
                .thenCompose(
                        known -> {
                            Standing standing = cluster.standing();
                            return !strict
                                            && !standing.away().isEmpty()
                                            && standing.missing().isEmpty()
                                            && known.excluded().containsAll(standing.away())
                                    ? CompletableFuture.completedFuture(null)
                                    : CompletableFuture.failedFuture(refusal);
                        });
    }

    private static String away(String node, String kept) {
        return "node '%1$s' is away, and may keep %2$s for it. Start that node; if it is gone for good, run 'mpreg node forget %1$s'"
                .formatted(node, kept);
    }

    private CompletableFuture<Optional<String>> among(
            Set<String> unheard, SignalAddress address, boolean strict) {
        unheard.addAll(cluster.standing().away());
        if (unheard.isEmpty() || !awaitsAbsent) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return ids.lastKnown(address.asId())
                .thenApply(
                        known ->
                                unheard.stream()
                                        .filter(node -> mayKeep(node, known, strict))
                                        .findFirst()
                                        .map(node -> away(node, "a signal")));
    }

    /* Without replicas, a node that is only cut off goes on confirming signals. */
    private boolean mayKeep(String node, RequestIds.Holders known, boolean strict) {
        boolean mayConfirm = replicated.replicas() <= 1 && !cluster.standing().hasStopped(node);
        return known.possible().contains(node)
                || (known.excluded().contains(node)
                        ? strict && mayConfirm
                        : mayConfirm || ids.mark.isOn(node));
    }
}
