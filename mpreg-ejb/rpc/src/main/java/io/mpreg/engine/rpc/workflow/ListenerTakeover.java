package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.StoredCall;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Gives a new workflow the events that its {@linkplain WorkflowFunctions#listener listener} has
 * collected since the application submitted it in a transaction. The workflow listens already, and
 * takes its own offers afterwards, so none is missed or reordered.
 */
record ListenerTakeover(Activations activations, WorkflowHandle listener) {

    /** Finds the listener of a request. */
    static Optional<ListenerTakeover> of(StoredCall call, Admission open, Activations activations) {
        return call.listener()
                .map(open::findOwn)
                .filter(
                        one ->
                                one.ref != 0
                                        && !one.state.isFinal()
                                        && call.caller().isOwner(one.origin.owner()))
                .map(one -> new ListenerTakeover(activations, one));
    }

    /** Returns the request with the age of its listener. It reads storage. */
    StoredCall backdate(StoredCall call) {
        return call.asOldAs(activations.store.request(listener.ref));
    }

    /** Stores copies of the listener's facts for a workflow whose own record follows. */
    CompletableFuture<?> copyTo(WorkflowHandle heir) {
        WorkflowStore store = activations.store;
        Stream.of(listener.watches).forEach(watch -> watch.heir = heir);
        return activations
                .ask(listener, Workflow::whenIdle, false)
                .thenCompose(
                        idle -> {
                            if (!idle) {
                                throw MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "the events of the workflow are moving; try again");
                            }
                            CompletableFuture<?> copied = CompletableFuture.completedFuture(true);
                            for (long ref : listener.facts()) {
                                copied =
                                        copied.thenComposeAsync(
                                                any -> copy(store.fact(ref), heir),
                                                store::onWorker);
                            }
                            return copied;
                        });
    }

    private CompletableFuture<Void> copy(FactRecord one, WorkflowHandle heir) {
        return one.fact() instanceof Fact.Arrival
                        || one.fact() instanceof Fact.WaitEnd
                        || one.fact() instanceof Fact.Shift
                ? activations
                        .store
                        .append(
                                new FactRecord(heir.id, heir.since, one.fact(), one.value())
                                        .encode())
                        .thenAccept(heir::addFact)
                : CompletableFuture.completedFuture(null);
    }
}
