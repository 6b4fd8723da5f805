package io.mpreg.engine.rpc.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.cluster.RequestQuery.Kind;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.ProgressForm;
import io.mpreg.wire.rpc.ResultForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The requests that other nodes have accepted. A generated id leads to its node; for an id that a
 * caller chose, all nodes are asked.
 *
 * <p><b>Threads.</b> Thread-safe. Methods without a future block.
 */
public final class RemoteRequests {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Set<ErrorCode> SILENCE =
            Set.of(ErrorCode.TIMED_OUT, ErrorCode.UNAVAILABLE, ErrorCode.LIMIT_REACHED);

    private final RpcHost host;
    private final Cluster cluster;

    private final KeptCalls durable;
    private final ReplicatedCalls replicated;

    private record Answer(Member from, Fields object) {}

    RemoteRequests(RpcHost host, Cluster cluster, KeptCalls durable, ReplicatedCalls replicated) {
        this.replicated = replicated;
        this.host = host;
        this.cluster = cluster;
        this.durable = durable;
    }

    /** Cancels a request. It fails if no node has the request and one did not answer. */
    public CompletableFuture<Boolean> cancel(String requestId, ClientContext by) {
        return anywhere(new RequestQuery(Kind.CANCEL, requestId, by), true)
                .thenApply(answer -> !answer.fields().isEmpty());
    }

    public Optional<RpcResult> result(String requestId, ClientContext by) {
        if (durable.own().has(requestId)) {
            return Optional.empty();
        }
        return Optional.of(await(anywhere(new RequestQuery(Kind.RESULT, requestId, by), false)))
                .filter(answer -> answer.has("requestId"))
                .map(answer -> new ResultForm(by.codec()).result(answer));
    }

    /** Asks the other nodes, and then the keeper of the replicated requests. */
    private CompletableFuture<Fields> anywhere(RequestQuery query, boolean strict) {
        return find(query.id(), query, strict)
                .thenCompose(
                        found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(found.get().object)
                                        : replicated.query(query));
    }

    public Optional<CommandProgress> progress(String commandId, ClientContext by) {
        String requestId = commandId.substring(0, Math.max(0, commandId.lastIndexOf(':')));
        return await(find(requestId, new RequestQuery(Kind.PROGRESS, commandId, by), false))
                .map(answer -> ProgressForm.progress(answer.object));
    }

    /** Returns the running commands of the nodes that answer. */
    public List<CommandProgress> active(ClientContext by) {
        List<CompletableFuture<Fields>> answers =
                others(cluster.members()).stream()
                        .map(
                                member ->
                                        ask(member, new RequestQuery(Kind.ACTIVE, "", by), PATIENCE)
                                                .exceptionally(RemoteRequests::emptyIfSilent))
                        .toList();
        return answers.stream()
                .flatMap(answer -> await(answer).objects("commands").stream())
                .map(ProgressForm::progress)
                .toList();
    }

    /** Submits a durable request with a chosen id, unless another node has it. */
    public CompletableFuture<String> submit(RpcRequest request, ClientContext by) {
        CallDraft draft = durable.draft(request, by, Optional.empty());
        return holder(draft, by)
                .thenComposeAsync(
                        found ->
                                found.isEmpty()
                                        ? durable.storeOf(draft).submit(draft)
                                        : CompletableFuture.completedFuture(draft.id()),
                        host.platform().workers());
    }

    /** Executes a durable request with a chosen id, or waits for it at the node that has it. */
    public CompletableFuture<RpcResult> execute(RpcRequest request, ClientContext by) {
        CallDraft draft = durable.draft(request, by, Optional.empty());
        return holder(draft, by)
                .thenComposeAsync(
                        found ->
                                found.isEmpty()
                                        ? durable.storeOf(draft).execute(draft)
                                        : awaitAt(found.get().from, draft, by),
                        host.platform().workers());
    }

    private CompletableFuture<Optional<Answer>> holder(CallDraft draft, ClientContext by) {
        return durable.own().has(draft.id())
                ? CompletableFuture.completedFuture(Optional.empty())
                : find(
                        draft.id(),
                        new RequestQuery(Kind.STORED, draft.id(), by.caller(), draft.digest()),
                        false);
    }

    private CompletableFuture<RpcResult> awaitAt(Member holder, CallDraft draft, ClientContext by) {
        return ask(holder, new RequestQuery(Kind.AWAIT, draft.id(), by), draft.timeout())
                .thenApply(new ResultForm(by.codec())::result)
                .exceptionally(
                        failure -> {
                            MpregException known = OpenRequest.failure(failure);
                            throw known.code() == ErrorCode.TIMED_OUT
                                    ? CallDraft.late(
                                            draft.id(),
                                            draft.timeout(),
                                            "node '" + holder.node() + "' has it")
                                    : known;
                        });
    }

    /* A caller may reuse a generated id at any node, so the named node is only the first to be asked. */
    private CompletableFuture<Optional<Answer>> find(
            String requestId, RequestQuery query, boolean strict) {
        List<Member> named =
                others(
                        RequestIdentity.nodeOf(requestId).flatMap(cluster::member).stream()
                                .toList());
        return first(named, query, strict)
                .thenCompose(
                        found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(found)
                                        : first(
                                                others(cluster.members()).stream()
                                                        .filter(member -> !named.contains(member))
                                                        .toList(),
                                                query,
                                                strict));
    }

    /**
     * Yields the first answer that is not empty.
     *
     * @param strict whether a silent member is a failure
     */
    private CompletableFuture<Optional<Answer>> first(
            List<Member> members, RequestQuery query, boolean strict) {
        CompletableFuture<Optional<Answer>> found = new CompletableFuture<>();
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        for (Member member : members) {
            CompletableFuture<Fields> answer = ask(member, query, PATIENCE);
            asked.add(
                    (strict ? answer : answer.exceptionally(RemoteRequests::emptyIfSilent))
                            .thenAccept(
                                    object -> {
                                        if (!object.fields().isEmpty()) {
                                            found.complete(Optional.of(new Answer(member, object)));
                                        }
                                    }));
        }
        CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .whenComplete(
                        (none, failure) -> {
                            if (failure == null) {
                                found.complete(Optional.empty());
                            } else {
                                found.completeExceptionally(failure);
                            }
                        });
        return found;
    }

    private static Fields emptyIfSilent(Throwable failure) {
        MpregException known = OpenRequest.failure(failure);
        if (!SILENCE.contains(known.code())) {
            throw known;
        }
        return new Fields(Map.of());
    }

    private List<Member> others(List<Member> members) {
        return members.stream().filter(member -> !member.equals(cluster.self())).toList();
    }

    private CompletableFuture<Fields> ask(Member member, RequestQuery query, Duration time) {
        return cluster.ask(member, Lane.CALLS, RequestQuery.TYPE, query.write(), time)
                .thenApply(RequestQuery::object);
    }

    /** Waits for a future that depends on other nodes. */
    public <T> T await(CompletableFuture<T> future) {
        try {
            return cluster.await(future);
        } catch (CompletionException e) {
            throw OpenRequest.failure(e);
        }
    }
}
