package io.mpreg.engine.rpc.search;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.IdReview;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.peer.WorkflowCopy;
import io.mpreg.engine.rpc.peer.WorkflowCopy.Rival;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.remote.RequestQuery;
import io.mpreg.engine.rpc.remote.RequestQuery.Kind;
import io.mpreg.engine.rpc.workflow.Copies;
import io.mpreg.wire.Fields;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Carries out this node's {@link IdReview}. It shows the other stores its open workflows, and the
 * ended ones that are open there. The note goes last, so a crash only repeats the review.
 *
 * <p><b>Threads.</b> Thread-safe. One round runs at a time.
 */
final class IdReviews {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(3);
    private static final int PARALLEL = 32;
    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    @FunctionalInterface
    private interface Store {
        CompletableFuture<Fields> ask(RequestQuery query);
    }

    /**
     * The other stores at one moment. The replicated one comes last, since workflows move there.
     */
    private record Stores(List<Store> present, Set<String> away) {}

    private final Cluster cluster;
    private final QueuedCalls own;
    private final ReplicatedCalls replicated;
    private final RequestIds ids;
    private volatile @Nullable Registry registry;
    private volatile CompletableFuture<?> round = DONE;

    /** The review in which all stores have seen the ended workflows. */
    private volatile long endsShown;

    IdReviews(Cluster cluster, QueuedCalls own, ReplicatedCalls replicated, RequestIds ids) {
        this.cluster = cluster;
        this.own = own;
        this.replicated = replicated;
        this.ids = ids;
    }

    void follow(Registry notes) {
        registry = notes;
        cluster.workers().repeat(TICK, () -> tick(notes));
    }

    /** Returns the stamp of the review that is due; 0 if none is. */
    long due() {
        Registry notes = registry;
        return notes == null ? 0 : IdReview.of(notes, cluster.self().node());
    }

    private void tick(Registry notes) {
        Copies copies = own.copies().orElse(null);
        long review = due();
        if (review != 0 && round.isDone() && cluster.standing().isCurrent()) {
            round =
                    (copies == null ? DONE : compare(copies, notes, review))
                            .thenComposeAsync(
                                    settled ->
                                            settled
                                                    ? IdReview.end(
                                                                    notes,
                                                                    cluster.self().node(),
                                                                    review)
                                                            .thenApply(any -> true)
                                                    : DONE,
                                    cluster.workers())
                            .exceptionally(triedAgain -> false)
                            .thenCompose(any -> cluster.workers().pause(BETWEEN_ROUNDS));
        }
        if (copies != null) {
            copies.releaseDue();
        }
    }

    /** Yields whether all workflows are settled. */
    private CompletableFuture<Boolean> compare(Copies copies, Registry notes, long review) {
        return CompletableFuture.allOf(
                        each(copies.doubted(review), id -> copies.settle(id, this::rival)),
                        endsShown == review
                                ? DONE
                                : showEnds(copies, notes).thenRun(() -> endsShown = review))
                .thenApplyAsync(all -> copies.doubted(review).isEmpty(), cluster.workers());
    }

    private Stores stores() {
        Stores stores = new Stores(new ArrayList<>(), new TreeSet<>(cluster.standing().nodes()));
        for (Member member : cluster.members()) {
            stores.away.remove(member.node());
            if (!member.equals(cluster.self())) {
                stores.present.add(
                        query -> cluster.questions().ask(member, RequestQuery.OWN, query));
            }
        }
        stores.present.add(replicated::query);
        return stores;
    }

    /** Yields the first rival of a copy. It fails if a store that may have one does not answer. */
    private CompletableFuture<Rival> rival(WorkflowCopy copy) {
        Stores stores = stores();
        CompletableFuture<Rival> found = CompletableFuture.completedFuture(Rival.NONE);
        for (Store store : stores.present) {
            found =
                    found.thenCompose(
                            rival ->
                                    rival == Rival.NONE
                                            ? show(copy, store)
                                            : CompletableFuture.completedFuture(rival));
        }
        return found.thenCompose(
                rival ->
                        ids.mayHave(rival == Rival.NONE ? stores.away : Set.of(), copy.id())
                                .thenAccept(nodes -> RequestSearch.requireNone(copy.id(), nodes))
                                .thenApply(none -> rival));
    }

    private static CompletableFuture<Rival> show(WorkflowCopy copy, Store store) {
        String detail = new String(WorkflowCopy.FORM.toBytes(copy), StandardCharsets.UTF_8);
        return store.ask(new RequestQuery(Kind.COPY, copy.id(), Caller.NODE, detail))
                .thenApply(answer -> answer.choice("rival", Rival.class, Rival.NONE));
    }

    /* An absent node gets a review of its own, so that it asks before it goes on. */
    private CompletableFuture<?> showEnds(Copies copies, Registry notes) {
        Stores stores = stores();
        CompletableFuture<?> shown = DONE;
        for (Store store : stores.present) {
            shown = shown.thenCompose(any -> showEnds(copies, store, ""));
        }
        return shown.thenCompose(
                any ->
                        each(
                                stores.away.stream().filter(ids.mark::isOn).toList(),
                                node -> IdReview.demand(notes, node, cluster.clock().next())));
    }

    private CompletableFuture<Boolean> showEnds(Copies copies, Store store, String after) {
        return store.ask(new RequestQuery(Kind.OPEN_IDS, "", Caller.NODE, after))
                .thenComposeAsync(
                        answer -> {
                            List<String> open = answer.texts("ids");
                            return open.isEmpty()
                                    ? DONE
                                    : each(
                                                    open.stream()
                                                            .flatMap(
                                                                    id -> copies.ended(id).stream())
                                                            .toList(),
                                                    copy -> show(copy, store))
                                            .thenCompose(
                                                    any ->
                                                            showEnds(
                                                                    copies,
                                                                    store,
                                                                    open.get(open.size() - 1)));
                        },
                        cluster.workers());
    }

    /** Runs an action for all items, a few at a time, and fails at the end if any has failed. */
    private <T> CompletableFuture<Void> each(
            List<T> items, Function<T, CompletableFuture<?>> action) {
        List<CompletableFuture<Void>> batches = new ArrayList<>();
        CompletableFuture<?> last = DONE;
        for (int from = 0; from < items.size(); from += PARALLEL) {
            List<T> part = items.subList(from, Math.min(items.size(), from + PARALLEL));
            CompletableFuture<Void> batch =
                    last.thenComposeAsync(any -> Futures.forAll(part, action), cluster.workers());
            batches.add(batch);
            last = batch.handle((done, failure) -> true);
        }
        return Futures.allOf(batches);
    }
}
