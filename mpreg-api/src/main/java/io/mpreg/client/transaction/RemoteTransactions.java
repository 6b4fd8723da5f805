package io.mpreg.client.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.transaction.DeferredForm;
import io.mpreg.wire.transaction.TransientRefusals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Transactions over a connection. A long list of operations takes several requests. */
public final class RemoteTransactions implements TransactionClient {
    /** The size of the operations in one request, unless it has only one. */
    private static final int REQUEST_BYTES = 60 << 10;

    private final Connection connection;

    public RemoteTransactions(Connection connection) {
        this.connection = connection;
    }

    private Fields ask(Request request) {
        return ClientFailures.awaitNewOperation(request.op(), connection.request(request));
    }

    private static Request on(String op, Ulid transaction) {
        return Request.op(op).with("transaction", transaction.toString());
    }

    @Override
    public void check(DeferredOperation operation) {
        ask(Request.op("transaction.check").with("operations", List.of(encoded(operation))));
    }

    @Override
    public void prepare(Ulid transaction, List<? extends DeferredOperation> operations) {
        inRequests(
                operations,
                any -> false,
                (part, forms) ->
                        ask(on("transaction.prepare", transaction).with("operations", forms)));
    }

    @Override
    public boolean commit(Ulid transaction) {
        return ask(on("transaction.commit", transaction)).flag("found");
    }

    @Override
    public boolean rollback(Ulid transaction) {
        return ask(on("transaction.rollback", transaction)).flag("found");
    }

    @Override
    public Map<Ulid, MpregException> deliver(List<? extends DeferredOperation> operations) {
        Map<Ulid, MpregException> refused = new LinkedHashMap<>();
        Map<String, MpregException> stalled = new HashMap<>();
        Predicate<DeferredOperation> waits =
                one -> {
                    MpregException earlier = stalled.get(target(one));
                    if (earlier != null) {
                        refused.put(one.id(), earlier);
                    }
                    return earlier != null;
                };
        inRequests(
                operations,
                waits,
                (part, forms) -> {
                    deliver(part, forms, refused);
                    for (DeferredOperation one : part) {
                        MpregException refusal = refused.get(one.id());
                        if (refusal != null && TransientRefusals.includes(refusal)) {
                            stalled.put(target(one), refusal);
                        }
                    }
                });
        return refused;
    }

    private void deliver(
            List<DeferredOperation> part, List<RawJson> forms, Map<Ulid, MpregException> refused) {
        try {
            for (Fields one :
                    ask(Request.op("transaction.deliver").with("operations", forms))
                            .objects("refused")) {
                refused.put(one.ulid("operation"), ClientFailures.of(one));
            }
        } catch (MpregRequestException e) {
            if ("op".equals(e.details().get("field"))) {
                throw e;
            }
            // An operation that is too long or malformed for a frame must not hold up the others.
            if (part.size() == 1) {
                refused.put(part.get(0).id(), e);
                return;
            }
            for (int i = 0; i < part.size(); i++) {
                deliver(part.subList(i, i + 1), forms.subList(i, i + 1), refused);
            }
        }
    }

    private static String target(DeferredOperation operation) {
        return operation.kind() + " " + operation.target();
    }

    private static RawJson encoded(DeferredOperation operation) {
        return new RawJson(Json.write(DeferredForm.toFrame(operation)));
    }

    private static void inRequests(
            List<? extends DeferredOperation> operations,
            Predicate<DeferredOperation> skipped,
            BiConsumer<List<DeferredOperation>, List<RawJson>> request) {
        List<DeferredOperation> part = new ArrayList<>();
        List<RawJson> forms = new ArrayList<>();
        long bytes = 0;
        for (DeferredOperation operation : operations) {
            RawJson form = encoded(operation);
            if (!part.isEmpty() && bytes + form.utf8().length > REQUEST_BYTES) {
                request.accept(part, forms);
                part = new ArrayList<>();
                forms = new ArrayList<>();
                bytes = 0;
            }
            if (!skipped.test(operation)) {
                part.add(operation);
                forms.add(form);
                bytes += form.utf8().length;
            }
        }
        if (!part.isEmpty()) {
            request.accept(part, forms);
        }
    }

    @Override
    public List<UndecidedTransaction> undecided(int limit) {
        return ask(Request.op("transaction.list").with("limit", limit))
                .objects("transactions")
                .stream()
                .map(RemoteTransactions::listed)
                .toList();
    }

    private static UndecidedTransaction listed(Fields one) {
        return new UndecidedTransaction(
                one.ulid("transaction"),
                one.text("application"),
                one.text("principal"),
                one.instant("preparedAt"),
                one.text("reason"),
                one.integer("count"),
                one.texts("targets"));
    }

    @Override
    public List<DeferredOperation> operations(Ulid transaction) {
        List<DeferredOperation> all = new ArrayList<>();
        Fields page;
        do {
            page = ask(on("transaction.get", transaction).with("offset", all.size()));
            page.objects("operations").forEach(one -> all.add(DeferredForm.fromFrame(one)));
        } while (all.size() < page.integer("count"));
        return all;
    }
}
