package io.mpreg.client.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.queue.NeverDue;
import io.mpreg.wire.transaction.BranchForms;
import io.mpreg.wire.transaction.DeferredCall;
import io.mpreg.wire.transaction.OutboxOrder;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import io.mpreg.wire.transaction.TransactionForms;
import io.mpreg.wire.transaction.TransactionForms.Check;
import io.mpreg.wire.transaction.TransactionForms.Contents;
import io.mpreg.wire.transaction.TransactionForms.Lookup;
import io.mpreg.wire.transaction.TransactionForms.Preparation;
import io.mpreg.wire.transaction.TransactionForms.Refused;
import io.mpreg.wire.transaction.TransactionForms.Relay;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Transactions over a connection. A long list of operations takes several requests. */
public final class RemoteTransactions implements TransactionClient, RelayClient {
    /** The size of the operations in one request, unless it has only one. */
    static final int REQUEST_BYTES = 60 << 10;

    private record Encoded(DeferredOperation operation, RawJson json) {}

    private final Connection connection;
    private final WorkRequests work;
    private final Edition edition;

    public RemoteTransactions(Connection connection, Edition edition) {
        this.edition = edition;
        this.connection = connection;
        this.work = new WorkRequests(connection);
    }

    @Override
    public void check(DeferredOperation operation) {
        check(operation, false);
    }

    @Override
    public boolean checkRow(DeferredOperation operation) {
        return check(operation, true);
    }

    private boolean check(DeferredOperation operation, boolean atOnce) {
        boolean strict =
                operation instanceof DeferredOperation.Send send
                        && NeverDue.isStrict(send.message(), edition);
        return !send(
                        connection,
                        TransactionForms.CHECK,
                        Request.of(
                                TransactionForms.CHECK,
                                new Check(List.of(operation), strict, atOnce)),
                        List.of(operation))
                .partial();
    }

    @Override
    public void prepare(Ulid transaction, List<? extends DeferredOperation> operations) {
        inRequests(
                operations,
                any -> false,
                part ->
                        call(
                                TransactionForms.PREPARE,
                                new Preparation(transaction, List.of()),
                                part));
    }

    @Override
    public boolean commit(Ulid transaction) {
        return connection.call(TransactionForms.COMMIT, transaction);
    }

    @Override
    public boolean rollback(Ulid transaction) {
        return connection.call(TransactionForms.ROLLBACK, transaction);
    }

    @Override
    public void execute(Ulid transaction, TransactionWork whole) {
        if (!whole.isEmpty()) {
            work.send(BranchForms.EXECUTE, transaction, whole, BranchForms.Execution::new);
        }
    }

    @Override
    public BranchClient branches() {
        return new RemoteBranches(connection, work);
    }

    @Override
    public Map<Ulid, MpregException> deliver(List<? extends DeferredOperation> operations) {
        return deliver(operations, part -> call(TransactionForms.DELIVER, List.of(), part));
    }

    @Override
    public Map<Ulid, MpregException> relay(RowDelivery delivery) {
        return deliver(
                delivery.operations(),
                part -> {
                    List<Ulid> ids = part.stream().map(one -> one.operation.id()).toList();
                    return call(TransactionForms.RELAY, Relay.without(delivery, ids), part);
                });
    }

    private Map<Ulid, MpregException> deliver(
            List<? extends DeferredOperation> operations,
            Function<List<Encoded>, List<Refused>> request) {
        Map<Ulid, MpregException> refused = new LinkedHashMap<>();
        OutboxOrder order = new OutboxOrder();
        inRequests(
                operations,
                one -> waits(one, order, refused),
                part -> deliver(part, request, order, refused));
        return refused;
    }

    private static boolean waits(
            DeferredOperation operation, OutboxOrder order, Map<Ulid, MpregException> refused) {
        Optional<MpregException> earlier = order.holdBack(operation);
        earlier.ifPresent(refusal -> refused.put(operation.id(), RowDelivery.behind(refusal)));
        return earlier.isPresent();
    }

    private void deliver(
            List<Encoded> part,
            Function<List<Encoded>, List<Refused>> request,
            OutboxOrder order,
            Map<Ulid, MpregException> refused) {
        try {
            request.apply(part).forEach(one -> refused.put(one.operation(), one.error()));
        } catch (MpregRequestException e) {
            if ("op".equals(e.details().get("field"))) {
                throw e;
            }
            // An operation that is too long or malformed for a frame must not hold up the others.
            if (part.size() == 1) {
                refused.put(part.get(0).operation.id(), e);
            } else {
                for (Encoded one : part) {
                    if (!waits(one.operation, order, refused)) {
                        deliver(List.of(one), request, order, refused);
                    }
                }
            }
        }
        for (Encoded one : part) {
            MpregException refusal = refused.get(one.operation.id());
            if (refusal != null) {
                order.refused(one.operation, refusal);
            }
        }
    }

    /* Puts the JSON that was measured into a request, so that it is not written again. */
    private <Q, R> R call(Operation<Q, R> op, Q withoutOperations, List<Encoded> part) {
        Request request =
                Request.of(op, withoutOperations)
                        .with("operations", part.stream().map(Encoded::json).toList());
        return send(connection, op, request, part.stream().map(Encoded::operation).toList());
    }

    static <R> R send(
            Connection connection,
            Operation<?, R> op,
            Request request,
            List<DeferredOperation> operations) {
        request.withWorkflowField(
                () ->
                        operations.stream()
                                .map(DeferredCall::fields)
                                .flatMap(Optional::stream)
                                .toList());
        if (operations.stream().anyMatch(RemoteTransactions::hasCopyOptions)) {
            request.withCopiesField(CopyOptions.HEADER);
        }
        return op.reply()
                .read(ClientFailures.awaitNewOperation(op.name(), connection.request(request)));
    }

    private static boolean hasCopyOptions(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Publish publish
                && Request.hasCopyOptions(publish.publication());
    }

    private static void inRequests(
            List<? extends DeferredOperation> operations,
            Predicate<DeferredOperation> skipped,
            Consumer<List<Encoded>> request) {
        List<Encoded> part = new ArrayList<>();

        long bytes = 0;
        for (DeferredOperation operation : operations) {
            RawJson json = new RawJson(TransactionForms.DEFERRED.toBytes(operation));
            int size = json.utf8().length;
            if (!part.isEmpty() && bytes + size > REQUEST_BYTES) {
                request.accept(part);
                part = new ArrayList<>();

                bytes = 0;
            }
            if (!skipped.test(operation)) {
                part.add(new Encoded(operation, json));

                bytes += size;
            }
        }
        if (!part.isEmpty()) {
            request.accept(part);
        }
    }

    @Override
    public List<UndecidedTransaction> undecided(int limit) {
        return connection.call(TransactionForms.LIST, limit);
    }

    @Override
    public List<DeferredOperation> operations(Ulid transaction) {
        List<DeferredOperation> all = new ArrayList<>();
        Contents page;
        do {
            page = connection.call(TransactionForms.GET, new Lookup(transaction, all.size()));
            all.addAll(page.operations());
        } while (all.size() < page.count());
        return all;
    }
}
