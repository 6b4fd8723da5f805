package io.mpreg.engine.rpc.remote;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowOverview;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.rpc.WorkflowForms;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A way to the stores of workflows, apart from this node's own.
 *
 * <p><b>Threads.</b> Thread-safe; no method blocks.
 */
public interface StoreRoute {
    /** The finding for a signal in a store that answers. */
    String ON_ITS_WAY =
            "a signal for it is on its way; see 'mpreg workflow ls --kind "
                    + WorkflowFunctions.CARRIER
                    + "'";

    /**
     * Yields the answer of the store that has a workflow; an empty one if none can have it. It
     * fails if a store that may have the workflow does not answer.
     */
    CompletableFuture<Fields> ask(RequestQuery query);

    /**
     * Works like {@link #ask} for a cancellation, which also reaches a plain call of another
     * member.
     *
     * @param awaitsCalls false if the answer need not tell of such a call
     */
    CompletableFuture<Fields> cancel(RequestQuery query, boolean awaitsCalls);

    /** Yields whether a signal has to follow one that another single store keeps. */
    CompletableFuture<Boolean> keepsEarlier(SentSignal signal, ClientContext by);

    /** Answers {@link WorkflowPeers#keptSignal}. */
    CompletableFuture<Optional<String>> keptSignal(SignalAddress address, boolean strict);

    /** Answers {@link WorkflowPeers#keptEvent}. */
    CompletableFuture<Optional<String>> keptEvent();

    /** Adds the workflows of the other stores to this node's page. */
    CompletableFuture<WorkflowOverview> list(
            WorkflowOverview own, WorkflowForms.Search search, ClientContext by);
}
