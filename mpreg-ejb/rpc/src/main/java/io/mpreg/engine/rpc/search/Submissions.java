package io.mpreg.engine.rpc.search;

import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.rpc.durable.CallDraft;
import io.mpreg.engine.rpc.durable.CallStore;
import io.mpreg.engine.rpc.durable.KeptCalls;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.remote.QueryAnswers;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.RequestQuery.Kind;
import io.mpreg.engine.rpc.v050.OlderKeepers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.WorkflowOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Stores a workflow with a chosen id once in the cluster. A node claims the id, and asks all
 * others. Of two nodes with a claim, the one with the lower id goes first, unless the other is
 * storing already.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Submissions {
    /** This node's submission of an id. Guarded by itself. */
    private static final class Claim {
        final CompletableFuture<Boolean> over = new CompletableFuture<>();
        boolean storing;

        /** Whether the workflow is meant for this node's own store. */
        volatile boolean own;

        /** Whether another node was told to go first since the others were asked. */
        boolean yielded;
    }

    private final Cluster cluster;
    private final KeptCalls durable;
    private final ReplicatedCalls replicated;
    private final RequestSearch others;
    private final RequestIds ids;
    private final Executor workers;
    private final Map<String, Claim> claims = new ConcurrentHashMap<>();

    Submissions(Cluster cluster, KeptCalls durable, ReplicatedCalls replicated, CallMoves moves) {
        this.cluster = cluster;
        this.durable = durable;
        this.replicated = replicated;
        this.workers = durable.services().host().platform().workers();
        this.ids =
                new RequestIds(
                        cluster,
                        durable.own(),
                        durable.services().workflows().memory(),
                        sink ->
                                claims.forEach(
                                        (id, claim) -> {
                                            if (claim.own) {
                                                sink.accept(id);
                                            }
                                        }));
        this.others = new RequestSearch(cluster, replicated, moves, ids);
        durable.own()
                .onArrival(
                        id -> {
                            ids.add(id);
                            durable.own()
                                    .carriedBy(id)
                                    .map(SignalAddress::asId)
                                    .ifPresent(ids::add);
                        });
    }

    RequestIds ids() {
        return ids;
    }

    RequestSearch search() {
        return others;
    }

    /**
     * Submits a workflow, unless a node has it. It goes to the node that keeps its cancellation,
     * which only there precedes its first step, or else to the node of its listener.
     */
    CompletableFuture<String> submit(CallDraft draft) {
        if (keepsCancellation(draft)) {
            return submitHere(draft);
        }
        return ids.knownToHave(cluster.standing().nodes(), cancellationOf(draft)).isEmpty()
                        || OlderKeepers.mayExist(cluster.releaseGate())
                ? submitAtListener(draft)
                : handOver(draft, Kind.TAKE_CANCELLED, draft.id(), this::submitAtListener);
    }

    private boolean keepsCancellation(CallDraft draft) {
        return durable.own().keepsCancellation(draft.id(), draft.caller().permissions());
    }

    private static String cancellationOf(CallDraft draft) {
        return SignalAddress.cancellationOf(draft.id()).asId();
    }

    private CompletableFuture<String> submitAtListener(CallDraft draft) {
        return draft.call()
                .listener()
                .filter(id -> !durable.own().has(id))
                .map(listener -> handOver(draft, Kind.TAKE_OVER, listener, this::submitHere))
                .orElseGet(() -> submitHere(draft));
    }

    private CompletableFuture<String> handOver(
            CallDraft draft,
            Kind question,
            String id,
            Function<CallDraft, CompletableFuture<String>> otherwise) {
        return holder(
                        draft,
                        new RequestQuery(
                                question,
                                id,
                                draft.caller().caller(),
                                draft.call().payload().text()))
                .thenComposeAsync(
                        found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(draft.id())
                                        : otherwise.apply(draft),
                        workers);
    }

    private CompletableFuture<String> submitHere(CallDraft draft) {
        return storeOnce(draft, store -> store.submit(draft))
                .thenCompose(holder -> announceSignal(draft.id()));
    }

    /**
     * Yields the id of a stored workflow once the members know of the signal that it carries, if
     * this node keeps one.
     */
    CompletableFuture<String> announceSignal(String id) {
        Optional<SignalAddress> address = durable.own().carriedBy(id);
        if (address.isEmpty()) {
            return CompletableFuture.completedFuture(id);
        }
        return CompletableFuture.runAsync(() -> ids.add(address.get().asId()), workers)
                .thenCompose(added -> cluster.catalog().propagated())
                .thenApply(known -> id);
    }

    /** Executes a workflow, or waits for it at the node that has it. */
    CompletableFuture<RpcResult> execute(CallDraft draft) {
        CompletableFuture<CompletableFuture<RpcResult>> here = new CompletableFuture<>();
        // This node's store answers for the id as soon as the call has returned.
        return storeOnce(
                        draft,
                        store ->
                                CompletableFuture.completedFuture(
                                        here.complete(store.execute(draft))))
                .thenCompose(
                        holder ->
                                holder.map(member -> others.awaitAt(member, draft))
                                        .orElseGet(here::join));
    }

    /** Yields the other node that has the workflow; empty after it is stored through this one. */
    private CompletableFuture<Optional<Member>> storeOnce(
            CallDraft draft, Function<CallStore, CompletableFuture<?>> store) {
        Claim claim = new Claim();
        Claim earlier = claims.putIfAbsent(draft.id(), claim);
        if (earlier != null) {
            return earlier.over.thenComposeAsync(over -> storeOnce(draft, store), workers);
        }
        return CompletableFuture.completedFuture(claim)
                .thenCompose(any -> elsewhere(draft, claim))
                .thenComposeAsync(
                        holder ->
                                holder.isPresent()
                                        ? CompletableFuture.completedFuture(holder)
                                        : storeIn(draft, store).thenApply(stored -> holder),
                        workers)
                .whenComplete(
                        (holder, failure) -> {
                            claims.remove(draft.id());
                            claim.over.complete(true);
                        });
    }

    /* Another node, or an earlier configuration, may have put the id into the replicated store. */
    private CompletableFuture<?> storeIn(
            CallDraft draft, Function<CallStore, CompletableFuture<?>> store) {
        CallStore place = durable.storeOf(draft);
        if (place == replicated
                || replicated.host().isEmpty()
                || !isStrict(draft)
                || durable.own().has(draft.id())) {
            return store.apply(place);
        }
        return replicated
                .query(RequestQuery.of(draft))
                .thenComposeAsync(
                        has -> store.apply(has.fields().isEmpty() ? place : replicated), workers);
    }

    private CompletableFuture<Optional<Member>> elsewhere(CallDraft draft, Claim claim) {
        if (durable.own().has(draft.id())) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<?> known = CompletableFuture.completedFuture(true);
        if (durable.storeOf(draft) == durable.own() && !isSignal(draft)) {
            claim.own = true;
            ids.add(draft.id());
            if (isStrict(draft) || cluster.standing().isCurrent()) {
                known = cluster.standing().whenCurrent().thenCompose(current -> ids.known());
            }
        }
        return holder(draft, RequestQuery.of(draft))
                .thenCombine(known, (holder, any) -> holder)
                .thenCompose(
                        holder -> {
                            synchronized (claim) {
                                claim.storing = !claim.yielded || holder.isPresent();
                                claim.yielded = false;
                                if (claim.storing) {
                                    return CompletableFuture.completedFuture(holder);
                                }
                            }
                            return elsewhere(draft, claim);
                        });
    }

    /* A workflow takes a signal once, however many nodes keep it. So an absent node need not be ruled out. */
    private static boolean isSignal(CallDraft draft) {
        return draft.call().request().kind().filter(WorkflowFunctions::carries).isPresent();
    }

    private static boolean isStrict(CallDraft draft) {
        return !isSignal(draft)
                && WorkflowOptions.has(draft.call().request(), EditionOption.STRICT_IDS);
    }

    /** Yields the other node that has an id. It fails if one that may have it does not answer. */
    private CompletableFuture<Optional<Member>> holder(CallDraft draft, RequestQuery query) {
        Set<String> unheard = new ConcurrentSkipListSet<>();
        CompletableFuture<?> ready =
                isStrict(draft)
                        ? cluster.standing().whenCurrent()
                        : CompletableFuture.completedFuture(true);
        return ready.thenCompose(
                        current -> {
                            unheard.addAll(cluster.standing().away());
                            return others.holderOf(query, unheard::add);
                        })
                .thenCompose(
                        found ->
                                found.isPresent() || isSignal(draft)
                                        ? CompletableFuture.completedFuture(found)
                                        : exclude(unheard, draft, query).thenApply(none -> found));
    }

    /* A workflow would run to its end while its cancellation is on an absent node. */
    private CompletableFuture<?> exclude(Set<String> unheard, CallDraft draft, RequestQuery query) {
        unheard.addAll(cluster.standing().away());
        return Futures.forAll(
                keepsCancellation(draft)
                        ? List.of(query.id())
                        : List.of(query.id(), cancellationOf(draft)),
                id -> exclude(unheard, id, draft, query));
    }

    private CompletableFuture<?> exclude(
            Set<String> unheard, String id, CallDraft draft, RequestQuery query) {
        if (!isStrict(draft)) {
            return others.requireNoneUnlessReplicated(query, ids.knownToHave(unheard, id));
        }
        return ids.mayHave(unheard, id)
                .thenCompose(nodes -> others.requireNoneUnlessReplicated(query, nodes));
    }

    /** Answers a question of another node, which may concern a submission. */
    CompletableFuture<Fields> answer(Member from, RequestQuery query, QueryAnswers answers) {
        return switch (query.kind()) {
            case STORED, COPY ->
                    whenDecided(query.id(), from).thenCompose(any -> answers.answer(from, query));
            case TAKE_OVER, TAKE_CANCELLED ->
                    answers.answer(from, query)
                            .thenCompose(
                                    has ->
                                            has.fields().isEmpty()
                                                    ? CompletableFuture.completedFuture(has)
                                                    : submitHere(
                                                                    durable.draft(
                                                                            query.detail()
                                                                                    .getBytes(
                                                                                            StandardCharsets
                                                                                                    .UTF_8)))
                                                            .thenApply(id -> has));
            default -> answers.answer(from, query);
        };
    }

    /** Completes when this node can tell another whether it has an id. */
    private CompletableFuture<?> whenDecided(String id, Member asking) {
        Claim claim = claims.get(id);
        if (claim != null) {
            synchronized (claim) {
                if (claim.storing || cluster.self().node().compareTo(asking.node()) < 0) {
                    return claim.over;
                }
                claim.yielded = true;
            }
        }
        return CompletableFuture.completedFuture(true);
    }
}
