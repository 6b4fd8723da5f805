package io.mpreg.engine.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.engine.rpc.archive.ArchiveBlock;
import io.mpreg.engine.rpc.cluster.ClusterStores;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.peer.MoveStep;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.engine.rpc.v050.OlderKeepers;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.wire.text.LogText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads the durable requests of all stores for a backup, and puts them back as if they moved here.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RequestBackups {
    private final RpcHost host;
    private final QueuedCalls own;
    private final Optional<ClusterStores> cluster;
    private final SessionRpc node;
    private final Scheduler workers;

    RequestBackups(
            RpcHost host,
            QueuedCalls own,
            Optional<ClusterStores> cluster,
            SessionRpc node,
            Scheduler workers) {
        this.host = host;
        this.own = own;
        this.cluster = cluster;
        this.node = node;
        this.workers = workers;
    }

    /** Returns whether the requests of a member can be read. */
    public boolean saves(String member) {
        return cluster.map(stores -> stores.saves(member)).orElse(true);
    }

    /** Returns a way to read each store of some nodes. */
    public List<Function<SavedRequest.Query, CompletableFuture<SavedRequest.Page>>> readers(
            Set<String> nodes) {
        return cluster.map(stores -> stores.readers(nodes))
                .orElseGet(
                        () ->
                                List.of(
                                        query ->
                                                CompletableFuture.completedFuture(
                                                        own.saved(query))));
    }

    /** Throws unless this release can read the records of a request. */
    public static void verify(SavedRequest saved) {
        Payload first = saved.records().get(0).payload();
        if (saved.ended() && ArchiveBlock.isBlock(first)) {
            ArchiveBlock block = ArchiveBlock.decode(first);
            if (!saved.id().equals(block.id()) || block.items().size() != block.hashes().size()) {
                throw new IllegalArgumentException("a block of ended workflows is not whole");
            }
            return;
        }
        if (!saved.id()
                .equals(
                        saved.ended()
                                ? FactRecord.decode(first).requestId()
                                : StoredCall.read(first).requestId())) {
            throw new IllegalArgumentException("a workflow has the id of another");
        }
        saved.records().stream()
                .skip(1)
                .map(SavedRequest.Part::payload)
                .forEach(FactRecord::decode);
    }

    /**
     * Returns whether a request is open, and has stages, children, a parent or joined paths. A node
     * of 0.5.0 can keep the result of such a one, but cannot run it.
     */
    public static boolean needsStages(SavedRequest saved) {
        if (saved.ended()) {
            return false;
        }
        StoredCall call = StoredCall.read(saved.records().getFirst().payload());
        return call.parent().isPresent()
                || call.request().commands().stream().anyMatch(StageRules::isUsedBy);
    }

    /** Refuses for the time being while the cluster may have a node of 0.5.0. */
    public void requireStages() {
        cluster.ifPresent(stores -> OlderKeepers.requireStages(stores.releaseGate()));
    }

    /** Stores a request and lets it go on, unless the cluster knows its id. It may be repeated. */
    public CompletableFuture<?> restore(SavedRequest saved) {
        return node.statusAsync(saved.id())
                .thenCompose(
                        known ->
                                known.isPresent()
                                        ? CompletableFuture.completedFuture(MoveStep.Answer.TAKEN)
                                        : store(saved));
    }

    private CompletableFuture<MoveStep.Answer> store(SavedRequest saved) {
        long attempt = host.ulids().next().low();
        BiFunction<MoveStep.Kind, Payload, CompletableFuture<MoveStep.Answer>> step =
                (kind, stored) -> send(kind, saved.id(), attempt, stored);
        Payload first = saved.records().get(0).payload();
        if (ArchiveBlock.isBlock(first)) {
            return step.apply(MoveStep.Kind.ARCHIVE, first)
                    .thenApply(
                            answer -> {
                                if (answer == MoveStep.Answer.REFUSED) {
                                    throw MpregException.of(
                                            ErrorCode.LIMIT_REACHED,
                                            "there is no room for the ended workflows (mpreg.queue.max-bytes, mpreg.node.memory); raise the limit, and repeat the restore");
                                }
                                return answer;
                            });
        }
        if (saved.ended()) {
            return step.apply(MoveStep.Kind.RESULT, first);
        }
        return step.apply(MoveStep.Kind.OFFER, first)
                .thenCompose(
                        answer -> {
                            if (answer == MoveStep.Answer.REFUSED) {
                                throw MpregException.of(
                                        ErrorCode.LIMIT_REACHED,
                                        "there is no room for workflow '"
                                                + LogText.of(saved.id())
                                                + "' (mpreg.rpc.durable-calls, mpreg.node.memory); repeat the restore through another node, or raise the limit");
                            }
                            CompletableFuture<MoveStep.Answer> done =
                                    CompletableFuture.completedFuture(answer);
                            if (answer == MoveStep.Answer.CONTINUE) {
                                for (SavedRequest.Part fact :
                                        saved.records().subList(1, saved.records().size())) {
                                    done =
                                            done.thenCompose(
                                                    any ->
                                                            step.apply(
                                                                    MoveStep.Kind.FACT,
                                                                    fact.payload()));
                                }
                                done =
                                        done.thenCompose(
                                                any ->
                                                        step.apply(
                                                                MoveStep.Kind.ADOPT, Payload.NULL));
                            }
                            return done.thenCompose(
                                    any -> step.apply(MoveStep.Kind.RELEASE, Payload.NULL));
                        });
    }

    /* Time has gone on since the backup, and any step that was due by now may have run. */
    private CompletableFuture<MoveStep.Answer> send(
            MoveStep.Kind kind, String id, long attempt, Payload stored) {
        return CompletableFuture.completedFuture(kind)
                .thenComposeAsync(
                        any -> {
                            long now = host.platform().clock().millis();
                            MoveStep step = new MoveStep(kind, id, attempt, now, now, stored);
                            return cluster.flatMap(ClusterStores::replicatedWriter)
                                    .map(writer -> writer.apply(step))
                                    .orElseGet(() -> own.take(step, host.node().node(), true));
                        },
                        workers);
    }
}
