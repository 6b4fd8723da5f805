package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Payload;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.peer.SentSignal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A workflow that only carries a signal, before it is stored. */
public final class SignalCarrier {
    private SignalCarrier() {}

    /** Returns the signal that its step would send; empty for any other workflow. */
    public static Optional<SentSignal> signalOf(StoredCall call, WorkflowServices services) {
        if (CarriedSignal.of(call) == null) {
            return Optional.empty();
        }
        CommandPlan step = LoadedCall.of(call, services).graph().commands().get(0);
        List<Payload> args =
                step.args().stream()
                        .filter(Template.Constant.class::isInstance)
                        .map(arg -> ((Template.Constant) arg).payload())
                        .toList();
        return step.command().function().equals(WorkflowFunctions.SIGNAL)
                        && args.size() == step.args().size()
                ? Optional.of(BuiltInSteps.signal(call.requestId(), step, args))
                : Optional.empty();
    }

    /**
     * Makes a try as its step would. Yields true once the signal is delivered or a dead letter, and
     * false or a failure if it has to be kept.
     */
    public static CompletableFuture<Boolean> tryNow(
            SentSignal signal,
            Function<SentSignal, CompletableFuture<Boolean>> delivery,
            WorkflowServices services) {
        return CompletableFuture.completedFuture(signal)
                .thenCompose(delivery)
                .exceptionallyCompose(
                        failure ->
                                services.peers()
                                        .thenCompose(
                                                peers ->
                                                        BuiltInSteps.buryIfRefused(
                                                                peers, signal, failure))
                                        .thenApply(buried -> true));
    }
}
