package io.mpreg.engine.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.cluster.ClusterRpc;
import io.mpreg.engine.rpc.cluster.RemoteRequests;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.wire.Fields;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's questions about submitted requests. This node's store answers for those that it has,
 * and the cluster for all others.
 */
record ClientWorkflows(QueuedCalls own, @Nullable ClusterRpc cluster, ClientContext caller) {

    Optional<KnownRequest> find(String id) {
        Optional<KnownRequest> here = own.find(id, caller);
        return here.isPresent() || cluster == null ? here : cluster.requests().find(id, caller);
    }

    CompletableFuture<Optional<WorkflowStatus>> status(String id) {
        return ask(
                id,
                Optional.empty(),
                () -> own.status(id, caller.permissions()),
                others -> others.status(id, caller));
    }

    CompletableFuture<Boolean> cancel(String id) {
        return ask(
                id,
                false,
                () -> own.cancel(id, caller.permissions()),
                others -> others.cancel(id, caller));
    }

    CompletableFuture<Boolean> retry(String id) {
        return ask(
                id,
                false,
                () -> own.retry(id, caller.permissions()),
                others -> others.retry(id, caller));
    }

    CompletableFuture<Boolean> skip(String id, String command) {
        requireShort("command", command);
        return ask(
                id,
                false,
                () -> own.skip(id, command, caller.permissions()),
                others -> others.skip(id, command, caller));
    }

    private <T> CompletableFuture<T> ask(
            String id,
            T ifUnknown,
            Supplier<CompletableFuture<T>> here,
            Function<RemoteRequests, CompletableFuture<T>> elsewhere) {
        if (cluster == null) {
            return here.get();
        }
        RemoteRequests others = cluster.requests();
        return own.has(id)
                ? here.get()
                        .thenCompose(
                                answer ->
                                        answer.equals(ifUnknown) && !own.has(id)
                                                ? elsewhere.apply(others)
                                                : CompletableFuture.completedFuture(answer))
                : elsewhere.apply(others);
    }

    CompletableFuture<WorkflowPage> list(WorkflowQuery query) {
        Permissions by = caller.permissions();
        if (by.isPage()) {
            throw by.deny(Action.CALL, "rpc.workflows", "a public page makes no durable calls");
        }
        // Another node's refusal of the cursor would count as silence.
        var unused =
                query.after().map(cursor -> WorkflowCursor.parse(requireShort("cursor", cursor)));
        WorkflowPage here = own.list(query, by);
        return cluster == null
                ? CompletableFuture.completedFuture(here)
                : cluster.listing().complete(here, query, caller);
    }

    /* The text may be sent to every node. */
    private static String requireShort(String field, String text) {
        if (text.length() > Fields.MAX_ID_LENGTH) {
            throw MpregRequestException.field(
                    field,
                    "it has "
                            + text.length()
                            + " characters, at most "
                            + Fields.MAX_ID_LENGTH
                            + " are allowed");
        }
        return text;
    }
}
