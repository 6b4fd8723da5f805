package io.mpreg.engine.rpc.workflow;

import static io.mpreg.engine.rpc.workflow.BuiltInEnds.done;
import static io.mpreg.engine.rpc.workflow.BuiltInEnds.waiting;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Parent;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.TryEnd;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallScope;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.RefusalKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One try of a step between a parent and its child.
 *
 * <pre>
 * parent                          child
 * child        starts it  ------> its steps
 *              is done    <------ await-parent, if it has anything to undo
 * undo-child   stops it   ------> is undone, and ends as CANCELLED
 * or the end of the round ------> await-parent is done, and it ends as SUCCEEDED
 * </pre>
 *
 * <p>Each side only asks for the other's position, so a lost announcement costs a pause and no
 * more.
 *
 * <p><b>Threads.</b> It has copied all that it needs of the history, and goes on on any thread.
 *
 * @param stopped whether this workflow has stopped
 * @param seen whether an earlier try has found the child, which must then not be started again
 * @param hurry ends the pause of this workflow
 */
record Family(
        WorkflowStore store,
        WorkflowHandle resident,
        LoadedCall call,
        CommandPlan step,
        boolean stopped,
        boolean seen,
        Runnable hurry) {

    /** The value of a child's step while the child can still be undone. */
    private static final Payload DONE = Payload.json(Json.write("DONE"));

    /** The type of the refusal with which the step of a child ends that has not succeeded. */
    private static final String CHILD_STOPPED = "mpreg.ChildStopped";

    static Family of(
            WorkflowStore store,
            WorkflowHandle resident,
            LoadedCall call,
            History history,
            CommandPlan step,
            Runnable hurry) {
        return new Family(
                store,
                resident,
                call,
                step,
                history.stop() != null,
                !history.tries(step.index()).node().isEmpty(),
                hurry);
    }

    /**
     * Makes the try. Its end names this node once the child has been found. The future never fails.
     */
    CompletableFuture<TryEnd> run(List<Payload> args) {
        AtomicBoolean found = new AtomicBoolean(seen);
        resident.news().remove(step.index());
        return store.services
                .peers()
                .thenComposeAsync(
                        peers ->
                                switch (step.command().function()) {
                                    case WorkflowFunctions.CHILD ->
                                            runChild(peers, args.get(1), found);
                                    case WorkflowFunctions.UNDO_CHILD -> undoChild(peers);
                                    default ->
                                            awaitParent(
                                                    peers, call.stored().parent().orElseThrow());
                                },
                        store::onWorker)
                .exceptionally(
                        failure ->
                                new CommandEnd.Failed(
                                        ErrorCode.PROVIDER_UNREACHABLE,
                                        String.valueOf(OpenRequest.failure(failure).getMessage())))
                .thenApply(
                        end ->
                                new TryEnd(
                                        end,
                                        found.get() ? store.services.host().node().node() : "",
                                        1,
                                        0,
                                        false,
                                        Optional.empty(),
                                        0,
                                        Optional.empty()));
    }

    private CommandPlan childStep() {
        return call.graph().commandOf(step);
    }

    private String childId() {
        return childStep().args().getFirst().text().orElseThrow();
    }

    /** Returns the digest of the child, which no other start of its id has. */
    private String mark() {
        return Sha256.hex(
                Json.write(List.of(resident.id, call.stored().run(), childStep().name())));
    }

    private CompletableFuture<Optional<WorkflowPosition>> position(WorkflowPeers peers, String id) {
        store.services
                .expectations()
                .add(id, resident, wake(resident.news(), step.index(), hurry), true);
        return peers.position(id, store.services.own());
    }

    /* It is static, so that a wait does not keep the graph on the heap. */
    private static Runnable wake(FamilyNews news, int call, Runnable hurry) {
        return () -> {
            news.add(call);
            hurry.run();
        };
    }

    private boolean isOwnChild(WorkflowPosition position) {
        return position.digest() == WorkflowHandle.shortDigest(mark());
    }

    private CompletableFuture<CommandEnd> runChild(
            WorkflowPeers peers, Payload request, AtomicBoolean found) {
        return position(peers, childId())
                .thenComposeAsync(
                        position -> {
                            if (position.filter(this::isOwnChild).isPresent()) {
                                found.set(true);
                                return follow(peers, position.get());
                            }
                            if (seen) {
                                throw expired();
                            }
                            return position.isPresent()
                                    ? refusal(
                                            ErrorCode.CONFLICT,
                                            "another workflow has the id '"
                                                    + LogText.of(childId())
                                                    + "'; a child needs a new one",
                                            true)
                                    : start(peers, StagePlan.child(request), found);
                        },
                        store::onWorker);
    }

    /* After a stop, an earlier start may still be on its way. So the child is stored all the same, and begins no step. */
    private CompletableFuture<CommandEnd> start(
            WorkflowPeers peers, RpcRequest child, AtomicBoolean found) {
        Parent parent =
                new Parent(
                        call.stored().lineage(), resident.digest, call.round().number(), stopped);
        RpcRequest request =
                child.correlationId(call.stored().correlationId())
                        .priority(resident.priority)
                        .headers(CallScope.inherit(call.request().headers(), child.headers()));
        return CompletableFuture.completedFuture(request)
                .thenCompose(
                        one ->
                                peers.submitChild(
                                        one,
                                        stored -> stored.asChild(parent, mark()),
                                        call.caller()))
                .thenCompose(
                        stored -> {
                            found.set(true);
                            return stopped ? stopChild(peers) : waiting();
                        })
                .exceptionallyCompose(
                        failure -> {
                            MpregException known = OpenRequest.failure(failure);
                            boolean isRefused =
                                    known.code() == ErrorCode.LIMIT_REACHED
                                            || RefusalKind.isFinal(known);
                            return stopped && isRefused && !found.get()
                                    ? refusal(
                                            ErrorCode.CANCELLED,
                                            "the workflow has stopped before its child could start",
                                            true)
                                    : CompletableFuture.failedFuture(known);
                        });
    }

    /* After a stop a child never counts as done, because the order to undo it may be on its way. */
    private CompletableFuture<CommandEnd> follow(WorkflowPeers peers, WorkflowPosition child) {
        if (child.state() == WorkflowState.SUCCEEDED) {
            return done(History.ENDED_CHILD);
        }
        if (child.state().isFinal()) {
            return peers.report(childId(), store.services.own())
                    .thenCompose(
                            report -> refusalAfter(report.orElseThrow(this::expired).status()));
        }
        if (stopped) {
            return stopChild(peers);
        }
        return child.awaitedParent().isPresent() ? done(DONE) : waiting();
    }

    /* A child with compensations ends as FAILED only if an operator has given one up, or a step in doubt. */
    private CompletableFuture<CommandEnd> refusalAfter(WorkflowStatus child) {
        boolean leavesEffects =
                child.state() == WorkflowState.FAILED
                        && child.steps().stream().anyMatch(one -> one.compensation().isPresent());
        return refusal(
                stopped && child.state() == WorkflowState.CANCELLED
                        ? ErrorCode.CANCELLED
                        : ErrorCode.EXECUTION_FAILED,
                ended(child.state()) + ": " + child.reason(),
                !leavesEffects);
    }

    private static CompletableFuture<CommandEnd> refusal(
            ErrorCode code, String message, boolean conclusive) {
        return CompletableFuture.completedFuture(
                new CommandEnd.Failed(
                        code,
                        message,
                        new FailureType(
                                conclusive
                                        ? List.of(CHILD_STOPPED, StepTry.NOT_DONE)
                                        : List.of(CHILD_STOPPED),
                                true)));
    }

    /* The child refuses the signal if it has just ended, and has then announced that. */
    private CompletableFuture<CommandEnd> stopChild(WorkflowPeers peers) {
        SentSignal undo =
                new SentSignal(
                        "signal-" + store.services.host().ulids().next(),
                        childId(),
                        SignalAddress.UNDO,
                        Payload.NULL,
                        Optional.empty());
        return peers.deliver(undo, store.services.own())
                .thenCompose(
                        taken -> {
                            if (!taken) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "its child '"
                                                + LogText.of(childId())
                                                + "' cannot be stopped now");
                            }
                            return waiting();
                        });
    }

    private CompletableFuture<CommandEnd> undoChild(WorkflowPeers peers) {
        return position(peers, childId())
                .thenComposeAsync(
                        position -> {
                            WorkflowState state =
                                    position.filter(this::isOwnChild)
                                            .orElseThrow(this::expired)
                                            .state();
                            if (!state.isFinal()) {
                                return stopChild(peers);
                            }
                            if (state == WorkflowState.CANCELLED
                                    || state == WorkflowState.COMPENSATED) {
                                return done(Payload.NULL);
                            }
                            throw MpregException.of(
                                    ErrorCode.CONFLICT,
                                    ended(state)
                                            + " and cannot be undone any more; undo its remaining steps by hand");
                        },
                        store::onWorker);
    }

    /* A parent that undoes a child waits for its end. So once the parent is through, the child stays done. */
    private CompletableFuture<CommandEnd> awaitParent(WorkflowPeers peers, Parent parent) {
        return position(peers, parent.id())
                .thenCompose(
                        position ->
                                position.filter(one -> one.digest() == parent.digest())
                                                .orElseThrow(
                                                        () ->
                                                                MpregException.of(
                                                                        ErrorCode.UNAVAILABLE,
                                                                        "its parent '"
                                                                                + LogText.of(
                                                                                        parent.id())
                                                                                + "' is unknown, or the result of that has expired"))
                                                .hasFinished(parent.round())
                                        ? done(Payload.NULL)
                                        : waiting());
    }

    private String ended(WorkflowState state) {
        return "its child '" + LogText.of(childId()) + "' has ended as " + state;
    }

    private MpregException expired() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "its child '"
                        + LogText.of(childId())
                        + "' was started and is unknown now, so the result of that has expired");
    }
}
