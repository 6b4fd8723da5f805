package io.mpreg.api.cdi.fake;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.wire.transaction.OutboxOrder;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The transactions of a {@link MemoryNode}. */
public final class MemoryTransactions implements RelayClient {

    /** The requests so far, such as {@code prepare 2}. */
    public final List<String> requests = new CopyOnWriteArrayList<>();

    /** The failures of requests, by the name of the request. */
    public final Map<String, ErrorCode> failures = new ConcurrentHashMap<>();

    /** The refusals of delivered operations, by target. */
    public final Map<String, ErrorCode> refusals = new ConcurrentHashMap<>();

    /** The operations that have taken effect, with any repetitions. */
    public final BlockingQueue<String> delivered = new LinkedBlockingQueue<>();

    public final Map<Ulid, List<DeferredOperation>> prepared = new ConcurrentHashMap<>();

    /** Runs at the start of each delivery, on the thread of its relay. */
    public volatile Runnable beforeDelivery = () -> {};

    public TransactionClient client() {
        return Partial.of(TransactionClient.class, this);
    }

    public String awaitDelivery() throws InterruptedException {
        return Objects.requireNonNull(
                delivered.poll(30, TimeUnit.SECONDS), "nothing was delivered");
    }

    @Override
    public boolean checkRow(DeferredOperation operation) {
        check(operation);
        return true;
    }

    void check(DeferredOperation operation) {
        request("check", " " + operation.target());
    }

    void prepare(Ulid transaction, List<DeferredOperation> operations) {
        request("prepare", " " + operations.size());
        prepared.computeIfAbsent(transaction, id -> new ArrayList<>()).addAll(operations);
    }

    boolean commit(Ulid transaction) {
        request("commit", "");
        prepared.remove(transaction).forEach(this::apply);
        return true;
    }

    boolean rollback(Ulid transaction) {
        request("rollback", "");
        return prepared.remove(transaction) != null;
    }

    @Override
    public Map<Ulid, MpregException> relay(RowDelivery delivery) {
        return deliver(delivery.operations());
    }

    Map<Ulid, MpregException> deliver(List<DeferredOperation> operations) {
        beforeDelivery.run();
        request("deliver", " " + operations.size());

        Map<Ulid, MpregException> refused = new HashMap<>();
        OutboxOrder order = new OutboxOrder();
        for (DeferredOperation operation : operations) {
            ErrorCode code = refusals.get(operation.target());
            Optional<MpregException> earlier = order.holdBack(operation);
            if (earlier.isPresent()) {
                refused.put(operation.id(), earlier.get());
            } else if (code == null) {
                apply(operation);
            } else {
                refused.put(operation.id(), MpregException.of(code, "refused"));
                order.refused(operation, refused.get(operation.id()));
            }
        }
        return refused;
    }

    private void request(String name, String detail) {
        requests.add(name + detail);
        ErrorCode code = failures.get(name);
        if (code != null) {
            throw MpregException.of(code, name + " fails");
        }
    }

    private void apply(DeferredOperation operation) {
        if (operation instanceof DeferredOperation.Send send) {
            delivered.add(send.queue() + " " + ((Payload) send.message().payload()).text());
        } else if (operation instanceof DeferredOperation.Invalidate drop) {
            delivered.add(drop.scope() + " " + drop.selector());
        } else {
            delivered.add(operation.kind() + " " + operation.target());
        }
    }
}
