package io.mpreg.api.cdi.outbox;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.CarriedDeclaration;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The node of an application, which gets each row from the client of the row's caller.
 *
 * @param carried the declarations in the rows, by the ids of their operations
 */
record RelayNode(NodeTracker node, Map<Ulid, List<CarriedDeclaration>> carried)
        implements OutboxRelay.Receiver {

    @Override
    public RelayNode forRows(List<OutboxRow> rows) {
        Map<Ulid, List<CarriedDeclaration>> found = new HashMap<>(0);
        for (OutboxRow row : rows) {
            if (!row.declarations().isEmpty()) {
                found.put(row.operation().id(), row.declarations());
            }
        }
        return new RelayNode(node, found);
    }

    @Override
    public Map<Ulid, MpregException> relay(Identity caller, RowDelivery delivery) {
        return pass(
                caller,
                delivery.operations(),
                ready ->
                        ((RelayClient) node.clientOf(caller).transactions())
                                .relay(delivery.of(ready)));
    }

    @Override
    public Map<Ulid, MpregException> deliver(Identity caller, List<DeferredOperation> operations) {
        return pass(
                caller, operations, ready -> node.clientOf(caller).transactions().deliver(ready));
    }

    private Map<Ulid, MpregException> pass(
            Identity caller,
            List<DeferredOperation> operations,
            Function<List<DeferredOperation>, Map<Ulid, MpregException>> request) {
        return caller.isNone() || node.callers().actsAsCaller()
                ? DeclarationGate.deliver(node.prerequisites(), carried, operations, request)
                : forbidden(operations);
    }

    private static Map<Ulid, MpregException> forbidden(List<DeferredOperation> operations) {
        MpregException refusal =
                MpregException.of(
                        ErrorCode.FORBIDDEN,
                        "the row has a CALLER, so only an application with mpreg.client.act-as=caller may send it");
        Map<Ulid, MpregException> refusals = new HashMap<>();
        operations.forEach(operation -> refusals.put(operation.id(), refusal));
        return refusals;
    }
}
