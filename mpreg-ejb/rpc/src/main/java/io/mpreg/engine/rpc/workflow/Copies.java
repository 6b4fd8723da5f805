package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.WorkflowView.Trouble;
import io.mpreg.engine.rpc.peer.WorkflowCopy;
import io.mpreg.engine.rpc.peer.WorkflowCopy.Rival;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Decides which of two copies of a workflow stays: the one with more progress, then the one that is
 * not doubted, then that of the lower node. A copy is dropped only with the progress that was
 * compared, so never both are.
 *
 * <p><b>Threads.</b> Thread-safe. Its methods may read storage.
 */
public final class Copies {
    private static final Logger LOG = System.getLogger(Copies.class.getName());
    private static final int PAGE_IDS = 2_000;

    /** The way into a workflow's own turn. It yields empty for one that has ended or left. */
    @FunctionalInterface
    interface Turn {
        <T> CompletableFuture<Optional<T>> ask(
                WorkflowHandle resident,
                Function<Workflow, CompletableFuture<Optional<T>>> question);
    }

    private final String node;
    private final IdGuard guard;
    private final Admission open;
    private final ResultIndex results;
    private final Turn turn;
    private final Function<WorkflowHandle, CompletableFuture<?>> remove;
    private final Trouble idTaken;

    /**
     * Creates the copies of a store.
     *
     * @param remove removes a workflow with its result, and completes when that is durable
     */
    Copies(
            String node,
            IdGuard guard,
            Admission open,
            ResultIndex results,
            Turn turn,
            Function<WorkflowHandle, CompletableFuture<?>> remove) {
        this.node = node;
        this.guard = guard;
        this.open = open;
        this.results = results;
        this.turn = turn;
        this.remove = remove;
        this.idTaken =
                new Trouble(
                        "another workflow with its id was started while a node was forgotten",
                        "retry it at node '"
                                + node
                                + "' to let it go on; to undo it, cancel it there first");
    }

    /** Resumes the workflows that need not wait any longer. */
    public void releaseDue() {
        guard.releaseDue();
    }

    /** Returns the ids of the open workflows that a review has not settled yet. */
    public List<String> doubted(long review) {
        guard.doubted(review, open.all()).stream()
                .filter(one -> !one.equals(open.find(one.id)))
                .forEach(guard::trust);
        return guard.doubted(review, open.all()).stream().map(one -> one.id).toList();
    }

    /** Returns the next ids of open workflows, in their order. */
    public List<String> openIdsAfter(String last) {
        TreeSet<String> page = new TreeSet<>();
        for (WorkflowHandle one : open.all()) {
            if (IdGuard.isGuarded(one)
                    && one.id.compareTo(last) > 0
                    && page.add(one.id)
                    && page.size() > PAGE_IDS) {
                page.pollLast();
            }
        }
        return List.copyOf(page);
    }

    public Optional<WorkflowCopy> ended(String id) {
        return results.find(id)
                .map(
                        end ->
                                new WorkflowCopy(
                                        id,
                                        node,
                                        identity(end.digest(), end.origin()),
                                        WorkflowCopy.ENDED));
    }

    private static String identity(long digest, Origin origin) {
        return digest + " " + origin.owner();
    }

    /** Shows a doubted workflow to the other stores. It stays doubted if that fails. */
    public CompletableFuture<?> settle(
            String id, Function<WorkflowCopy, CompletableFuture<Rival>> others) {
        WorkflowHandle resident = open.findOwn(id);
        // The target of an interrupted move has the same copy.
        if (resident == null || resident.halt != null || awaitsPerson(resident)) {
            return CompletableFuture.completedFuture(false);
        }
        return turn.<WorkflowCopy>ask(
                        resident,
                        workflow ->
                                CompletableFuture.completedFuture(
                                        Optional.of(
                                                        new WorkflowCopy(
                                                                id,
                                                                node,
                                                                identity(
                                                                        resident.digest,
                                                                        resident.origin),
                                                                workflow.progress()))
                                                .filter(any -> workflow.isIdle())))
                .thenApply(idle -> idle.or(() -> ended(id)).orElseThrow(Copies::busy))
                .thenCompose(
                        own -> others.apply(own).thenCompose(rival -> follow(resident, own, rival)))
                .exceptionally(
                        failure -> {
                            guard.explain(
                                    resident,
                                    new Trouble(
                                            IdGuard.UNCOMPARED.reason(),
                                            String.valueOf(
                                                    OpenRequest.failure(failure).getMessage())));
                            return false;
                        });
    }

    private CompletableFuture<Boolean> follow(
            WorkflowHandle resident, WorkflowCopy own, Rival rival) {
        if (rival == Rival.STAYS) {
            return dropIf(resident, progress -> progress == own.progress());
        }
        if (rival == Rival.DIFFERENT && own.progress() != WorkflowCopy.ENDED) {
            guard.explain(resident, idTaken);
        } else {
            guard.trust(resident);
        }
        return CompletableFuture.completedFuture(false);
    }

    private boolean awaitsPerson(WorkflowHandle resident) {
        return guard.doubt(resident).equals(Optional.of(idTaken));
    }

    /** Lets a workflow go on whose id another one has; returns false for any other. */
    boolean allow(String id) {
        Optional<WorkflowHandle> held =
                Optional.ofNullable(open.findOwn(id)).filter(this::awaitsPerson);
        held.ifPresent(guard::trust);
        return held.isPresent();
    }

    /** Answers the copy of another store, and drops this one's if it loses. */
    public CompletableFuture<Rival> meet(WorkflowCopy other) {
        WorkflowHandle resident = open.find(other.id());
        Optional<String> identity =
                resident == null
                        ? ended(other.id()).map(WorkflowCopy::identity)
                        : Optional.of(identity(resident.digest, resident.origin));
        if (!identity.equals(Optional.of(other.identity()))) {
            return CompletableFuture.completedFuture(
                    identity.isEmpty() ? Rival.NONE : Rival.DIFFERENT);
        }
        if (resident == null) {
            return CompletableFuture.completedFuture(Rival.STAYS);
        }
        if (resident.storing != null) {
            throw busy();
        }
        return dropIf(
                        resident,
                        progress ->
                                progress < other.progress()
                                        || (progress == other.progress()
                                                && guard.doubt(resident).isPresent()
                                                && node.compareTo(other.node()) > 0))
                .thenApply(dropped -> dropped ? Rival.NONE : Rival.STAYS);
    }

    /** Yields whether a copy was dropped. It fails if that cannot be decided now. */
    private CompletableFuture<Boolean> dropIf(WorkflowHandle resident, LongPredicate loses) {
        if (!resident.state.isFinal()) {
            return turn.<Boolean>ask(
                            resident,
                            workflow -> dropOpen(resident, workflow, loses).thenApply(Optional::of))
                    .thenApply(dropped -> dropped.orElseThrow(Copies::busy));
        }
        // Only an announcement that is held back can be withdrawn.
        return loses.test(WorkflowCopy.ENDED) && guard.forget(resident)
                ? drop(resident, "it had ended as " + resident.state)
                : CompletableFuture.completedFuture(false);
    }

    private CompletableFuture<Boolean> dropOpen(
            WorkflowHandle resident, Workflow workflow, LongPredicate loses) {
        if (!loses.test(workflow.progress())) {
            return CompletableFuture.completedFuture(false);
        }
        return workflow.whenIdle()
                .thenCompose(
                        idle -> {
                            if (!idle
                                    || resident.halt != null
                                    || !loses.test(workflow.progress())) {
                                throw busy();
                            }
                            resident.halt = CompletableFuture.completedFuture(true);
                            return drop(resident, "its steps were " + workflow.reports.course());
                        });
    }

    private CompletableFuture<Boolean> drop(WorkflowHandle resident, String course) {
        LOG.log(
                Logger.Level.WARNING,
                "workflow ''{0}'' was started again while a node was forgotten. The other copy counts, and this one is dropped without an undo; {1}",
                LogText.of(resident.id),
                LogText.message(course));
        return remove.apply(resident).thenApply(removed -> true);
    }

    private static MpregException busy() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "its copies are compared when none of them runs a step or moves");
    }
}
