package io.mpreg.engine.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.workflow.WorkflowPage;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.cluster.ClusterRpc;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.history.WorkflowCursor;
import io.mpreg.engine.rpc.spi.KnownRequest;
import io.mpreg.wire.Fields;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
        return cluster == null || own.has(id)
                ? own.status(id, caller.permissions())
                : cluster.requests().status(id, caller);
    }

    CompletableFuture<Boolean> retry(String id) {
        return cluster == null || own.has(id)
                ? own.retry(id, caller.permissions())
                : cluster.requests().retry(id, caller);
    }

    CompletableFuture<Boolean> skip(String id, String command) {
        requireShort("command", command);
        return cluster == null || own.has(id)
                ? own.skip(id, command, caller.permissions())
                : cluster.requests().skip(id, command, caller);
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
