package io.mpreg.api.cdi.outbox;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.node.CarriedDeclaration;
import io.mpreg.api.cdi.node.Prerequisites;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.transaction.OutboxOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps a row from overtaking what its application declares. It refuses that row for now, as a node
 * does for a full queue, so the relay logs the reason and goes on with its other rows.
 *
 * <p><b>Threads.</b> Stateless.
 */
final class DeclarationGate {
    private DeclarationGate() {}

    /** Delivers the operations that may leave, and returns the refusals of all by id. */
    static Map<Ulid, MpregException> deliver(
            Prerequisites declared,
            Map<Ulid, List<CarriedDeclaration>> carried,
            List<DeferredOperation> operations,
            Function<List<DeferredOperation>, Map<Ulid, MpregException>> node) {
        if (declared.areMet() && carried.isEmpty()) {
            return node.apply(operations);
        }
        OutboxOrder order = new OutboxOrder();
        Map<Ulid, MpregException> refusals = new HashMap<>();
        List<DeferredOperation> ready = new ArrayList<>();
        for (DeferredOperation operation : operations) {
            Optional<MpregException> refusal = order.holdBack(operation);
            if (refusal.isEmpty()) {
                refusal =
                        declared.obstacle(
                                operation, carried.getOrDefault(operation.id(), List.of()));
                refusal.ifPresent(first -> order.refused(operation, first));
            }
            refusal.ifPresentOrElse(
                    reason -> refusals.put(operation.id(), reason), () -> ready.add(operation));
        }
        if (!ready.isEmpty()) {
            refusals.putAll(node.apply(ready));
        }
        return refusals;
    }
}
