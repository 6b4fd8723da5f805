package io.mpreg.engine.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.queue.DeferredSends;
import io.mpreg.wire.transaction.OutboxOrder;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The refusals of one delivery from an outbox. Each also refuses the later operations that must
 * follow it.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class Refusals {
    final Map<Ulid, MpregException> byId = new LinkedHashMap<>();
    private final IdentityHashMap<DeferredOperation, MpregException> refused =
            new IdentityHashMap<>(0);
    private final DeferredSends queues;
    private final OutboxOrder order = new OutboxOrder(this::shareReceiver);

    Refusals(DeferredSends queues) {
        this.queues = queues;
    }

    /** Runs an action unless its operation has to wait, and records its refusal. */
    void attempt(DeferredOperation operation, Runnable action) {
        try {
            order.holdBack(operation)
                    .ifPresentOrElse(earlier -> byId.put(operation.id(), earlier), action);
        } catch (MpregException e) {
            add(operation, e);
        }
    }

    void add(DeferredOperation operation, MpregException refusal) {
        byId.put(operation.id(), refusal);
        refused.put(operation, refusal);
        order.refused(operation, refusal);
    }

    /** Adds the refusals of operations that precede those refused here. */
    void addAll(Refusals earlier) {
        earlier.refused.forEach(order::refused);
        byId.putAll(earlier.byId);
    }

    /** Returns whether an operation is refused only because it has to follow another. */
    boolean isHeldBack(DeferredOperation operation) {
        return has(operation) && !refused.containsKey(operation);
    }

    boolean has(DeferredOperation operation) {
        return byId.containsKey(operation.id());
    }

    private boolean shareReceiver(DeferredOperation one, DeferredOperation other) {
        return !Collections.disjoint(receivers(one), receivers(other));
    }

    private Set<String> receivers(DeferredOperation message) {
        return message instanceof DeferredOperation.Send
                ? Set.of(message.target())
                : queues.receivers(message.target(), message instanceof DeferredOperation.Publish);
    }
}
