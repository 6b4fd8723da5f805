package io.mpreg.engine.rpc.workflow;

import static io.mpreg.engine.rpc.workflow.BuiltInEnds.done;
import static io.mpreg.engine.rpc.workflow.BuiltInEnds.waiting;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.peer.WorkflowPosition;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.TryEnd;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.SignalIds;
import io.mpreg.wire.text.LogText;
import io.mpreg.wire.transaction.RefusalKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The {@link WorkflowFunctions} of one workflow. One that has to wait ends its try as a full
 * provider would.
 *
 * @param hurry ends the pause of the workflow
 */
record BuiltInSteps(
        WorkflowStore store,
        WorkflowHandle resident,
        History history,
        LoadedCall call,
        Runnable hurry) {

    private ClientContext author() {
        return call.caller();
    }

    /** Makes one try. The future never fails. */
    CompletableFuture<TryEnd> run(CommandPlan step, List<Payload> args) {
        return StageRules.isOfFamily(step.command().function())
                ? Family.of(store, resident, call, history, step, hurry).run(args)
                : runAlone(step, args).thenApply(end -> TryEnd.of(end, 1));
    }

    private CompletableFuture<CommandEnd> runAlone(CommandPlan step, List<Payload> args) {
        // The history belongs to the workflow's executor, which the rest may have left.
        Optional<WorkflowState> seen =
                args.stream()
                        .findFirst()
                        .filter(any -> step.command().function().equals(WorkflowFunctions.AWAIT))
                        .flatMap(BuiltInSteps::name)
                        .flatMap(history::endOf);
        return store.services
                .peers()
                .thenCompose(
                        peers ->
                                switch (step.command().function()) {
                                    case WorkflowFunctions.AWAIT ->
                                            awaitEnd(peers, text(args, 0), seen);
                                    case WorkflowFunctions.SIGNAL ->
                                            deliver(peers, signal(resident.id, step, args));
                                    case WorkflowFunctions.CANCEL -> cancel(peers, text(args, 0));
                                    default -> done(args.isEmpty() ? Payload.NULL : args.get(0));
                                })
                .exceptionally(
                        failure -> {
                            MpregException known = OpenRequest.failure(failure);
                            return new CommandEnd.Failed(
                                    RefusalKind.isFinal(
                                                    known, ErrorCode.FORBIDDEN, ErrorCode.PROTOCOL)
                                            ? known.code()
                                            : ErrorCode.PROVIDER_UNREACHABLE,
                                    String.valueOf(known.getMessage()));
                        });
    }

    /** Returns the signal that a step of a workflow sends. */
    static SentSignal signal(String workflow, CommandPlan step, List<Payload> args) {
        return new SentSignal(
                step.index() == 0 ? workflow : workflow + ":" + step.name(),
                text(args, 0),
                text(args, 1),
                args.size() > 2 ? args.get(2) : Payload.NULL,
                args.size() > WorkflowFunctions.SIGNAL_ID
                        ? Optional.of(SignalIds.checked(text(args, WorkflowFunctions.SIGNAL_ID)))
                        : Optional.empty());
    }

    private static String text(List<Payload> args, int index) {
        return args.stream()
                .skip(index)
                .findFirst()
                .flatMap(BuiltInSteps::name)
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "args[" + index + "]", "it must be an id or a name"));
    }

    /** Returns an argument if it is an id or a name. */
    static Optional<String> name(Payload argument) {
        return argument.isJson()
                        && Json.parse(argument.bytes()) instanceof String text
                        && text.length() <= Fields.MAX_ID_LENGTH
                ? Optional.of(text)
                : Optional.empty();
    }

    /* A workflow that has the id now comes before one that was seen earlier and has expired. */
    private CompletableFuture<CommandEnd> awaitEnd(
            WorkflowPeers peers, String id, Optional<WorkflowState> seen) {
        if (call.stored().lineage().contains(id)) {
            throw MpregRequestException.field(
                    "args[0]",
                    id.equals(resident.id)
                            ? "a workflow cannot wait for itself"
                            : "a child cannot wait for its parent");
        }
        expect(id);
        return peers.watch(id, author())
                .thenApply(state -> state.or(() -> seen))
                .thenCompose(
                        state -> {
                            if (state.isEmpty()) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "workflow '"
                                                + LogText.of(id)
                                                + "' has not been submitted, or its result has expired");
                            }
                            return state.get().isFinal()
                                    ? done(Payload.json(Json.write(state.get().name())))
                                    : awaitRelative(peers, id);
                        });
    }

    /* A child whose steps are done ends only after its parent, so within its family that has to do. */
    private CompletableFuture<CommandEnd> awaitRelative(WorkflowPeers peers, String id) {
        if (call.stored().parent().isEmpty() && !call.graph().hasChildren()) {
            return waiting();
        }
        return peers.position(id, author())
                .thenCompose(
                        position ->
                                position.flatMap(WorkflowPosition::awaitedParent)
                                                .filter(call.stored().lineage()::contains)
                                                .isPresent()
                                        ? done(
                                                Payload.json(
                                                        Json.write(WorkflowState.SUCCEEDED.name())))
                                        : waiting());
    }

    private CompletableFuture<CommandEnd> deliver(WorkflowPeers peers, SentSignal signal) {
        expect(signal.requestId());

        return CompletableFuture.completedFuture(signal)
                .thenCompose(one -> peers.deliver(one, author()))
                .thenCompose(delivered -> delivered ? done(Payload.NULL) : keep(peers, signal))
                .exceptionallyCompose(failure -> buryIfRefused(peers, signal, failure));
    }

    /* An expired one leaves no dead letter, as a direct cancel of an unknown id is no error. */
    private CompletableFuture<CommandEnd> cancel(WorkflowPeers peers, String id) {
        expect(id);
        SentSignal letter = SentSignal.cancellation(resident.id, id);
        return peers.cancel(id, author())
                .thenCompose(found -> found ? done(Payload.NULL) : keepCancellation(peers, id))
                .exceptionallyCompose(failure -> buryIfRefused(peers, letter, failure));
    }

    private CompletableFuture<CommandEnd> keepCancellation(WorkflowPeers peers, String id) {
        if (!resident.displaced && !hasExpired()) {
            return waiting();
        }
        return store.services
                .unarrivedStart(id)
                .thenComposeAsync(
                        place ->
                                place.isPresent()
                                        ? waiting()
                                        : peers.cancel(id, author())
                                                .thenCompose(last -> done(Payload.NULL)),
                        store::onWorker);
    }

    static CompletableFuture<CommandEnd> buryIfRefused(
            WorkflowPeers peers, SentSignal signal, Throwable failure) {
        MpregException known = OpenRequest.failure(failure);
        return RefusalKind.isFinal(known, ErrorCode.PROTOCOL)
                ? peers.bury(signal, String.valueOf(known.getMessage()))
                        .thenCompose(stored -> done(Payload.NULL))
                : CompletableFuture.failedFuture(known);
    }

    private boolean hasExpired() {
        return store.now(resident) - resident.since
                >= store.services.settings().lifetime().toMillis();
    }

    /* Only a signal for nobody expires. The question fails while its workflow may be on a node that is away. */
    private CompletableFuture<CommandEnd> keep(WorkflowPeers peers, SentSignal signal) {
        Duration kept = store.services.settings().lifetime();
        if (!hasExpired()) {
            return waiting();
        }
        return peers.watch(signal.requestId(), store.services.own())
                .thenCompose(
                        state -> {
                            if (state.isEmpty()) {
                                throw signal.conflict(
                                        "it has not asked for it within "
                                                + kept
                                                + " (mpreg.rpc.durable-time)");
                            }
                            return awaitStage(peers, signal, kept);
                        });
    }

    /* A later stage may still take it, but a misspelt name looks the same. As an obstacle it raises the alert. */
    private CompletableFuture<CommandEnd> awaitStage(
            WorkflowPeers peers, SentSignal signal, Duration kept) {
        return peers.position(signal.requestId(), store.services.own())
                .thenCompose(
                        position -> {
                            if (position.filter(known -> known.round() > 0).isPresent()) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "no stage of workflow '"
                                                + LogText.of(signal.requestId())
                                                + "' has taken the signal '"
                                                + signal.name()
                                                + "' within "
                                                + kept
                                                + ", and it is kept until one does; check its name");
                            }
                            return waiting();
                        });
    }

    private void expect(String id) {
        store.services.expectations().add(id, resident, hurry);
    }
}
