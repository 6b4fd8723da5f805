package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.declaration.ApplicationOutboxes;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.spi.LongRetries;
import io.mpreg.engine.rpc.await.EventWaitRegistry;
import io.mpreg.engine.rpc.fit.WorkflowFit;
import io.mpreg.engine.rpc.history.ResultPublication;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.Timers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * The parts of a node that submitted requests use.
 *
 * @param waits counts the waits for the commands of other requests
 * @param publisher publishes the values of calls that a topic has caused
 * @param own the node's context, used to read arguments and write results
 * @param memory the account of the open requests and the index of results
 * @param heap the part of that account that the kinds of open workflows share
 * @param peers completes when the node is assembled
 */
public record WorkflowServices(
        RpcHost host,
        OpenRequests requests,
        EventWaitRegistry waits,
        ResultPublication.Publisher publisher,
        EndSender ends,
        ClientContext own,
        MemoryAccount memory,
        WorkflowHeap heap,
        WaitingResults waiting,
        WorkflowCounts counts,
        WorkflowFit fit,
        Expectations expectations,
        LongRetries retries,
        Optional<ApplicationOutboxes> outboxes,
        UnknownSteps unknown,
        CompletableFuture<WorkflowPeers> peers) {

    DurableSettings settings() {
        return host.settings().durable();
    }

    Executor workers() {
        return host.platform().workers();
    }

    Timers timers() {
        return host.platform().timers();
    }

    /** Yields a place that may have the start of a workflow, which has reached no store. */
    public CompletableFuture<Optional<String>> unarrivedStart(String id) {
        return outboxes.map(all -> all.starts().find(id, settings().outboxWait()))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /** Returns the answer of the peers; false until the node is assembled. */
    boolean peersSay(Predicate<WorkflowPeers> question) {
        return peers.thenApply(question::test).getNow(false);
    }

    void announce(String requestId) {
        var unused = peers.thenAccept(all -> all.announce(requestId));
    }
}
