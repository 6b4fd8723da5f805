package io.mpreg.engine.session.queue;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.transaction.DeferredForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The transaction operations of one session. Most of them run on several lanes, so that the threads
 * of one client share forces and do not hold up its other requests. The requests of one transaction
 * share a lane, and keep their order.
 */
public final class TransactionOperations {
    private static final int LANES = 16;
    private static final int LIMIT = 100;

    /** The size at which a page of operations ends. */
    private static final int PAGE_BYTES = 256 << 10;

    private final SessionCore session;
    private final TransactionClient transactions;
    private final List<BiConsumer<PendingReply, Runnable>> lanes;

    public TransactionOperations(SessionCore session) {
        this.session = session;
        this.transactions = session.client().transactions();
        this.lanes = Stream.generate(session::newLane).limit(LANES).toList();
    }

    public static void operations(OperationRegistry<TransactionOperations> registry) {
        registry.nonBlocking("transaction.check", TransactionOperations::check)
                .nonBlocking("transaction.prepare", TransactionOperations::prepare)
                .nonBlocking("transaction.commit", TransactionOperations::commit)
                .nonBlocking("transaction.rollback", TransactionOperations::rollback)
                .nonBlocking("transaction.deliver", TransactionOperations::deliver)
                .blocking("transaction.list", TransactionOperations::list)
                .blocking("transaction.get", TransactionOperations::get);
    }

    private static Ulid id(RequestFields fields) {
        return fields.ulid("transaction")
                .orElseThrow(() -> fields.invalid("transaction", "it is missing"));
    }

    private static List<DeferredOperation> read(RequestFields fields) {
        List<RequestFields> objects = fields.objects("operations");
        if (objects.isEmpty()) {
            throw fields.invalid("operations", "at least one is needed");
        }
        return objects.stream().map(TransactionOperations::operation).toList();
    }

    private static DeferredOperation operation(RequestFields fields) {
        Payload payload = fields.payload("payload");
        try {
            return DeferredOperation.of(fields.values(), payload);
        } catch (MpregRequestException e) {
            throw fields.invalid(
                    String.valueOf(e.details().get("field")),
                    String.valueOf(e.details().get("reason")));
        }
    }

    private void onLane(Ulid id, PendingReply answer, Runnable action) {
        lanes.get(Math.floorMod(id.hashCode(), LANES)).accept(answer, action);
    }

    private void check(RequestFields fields, PendingReply answer) {
        List<DeferredOperation> operations = read(fields);
        onLane(
                operations.get(0).id(),
                answer,
                () -> {
                    operations.forEach(transactions::check);
                    answer.ok();
                });
    }

    private void prepare(RequestFields fields, PendingReply answer) {
        Ulid id = id(fields);
        List<DeferredOperation> operations = read(fields);
        onLane(
                id,
                answer,
                () -> {
                    transactions.prepare(id, operations);
                    answer.ok();
                });
    }

    private void commit(RequestFields fields, PendingReply answer) {
        Ulid id = id(fields);
        onLane(id, answer, () -> answer.ok("found", transactions.commit(id)));
    }

    private void rollback(RequestFields fields, PendingReply answer) {
        Ulid id = id(fields);
        onLane(id, answer, () -> answer.ok("found", transactions.rollback(id)));
    }

    private void deliver(RequestFields fields, PendingReply answer) {
        List<DeferredOperation> operations = read(fields);
        onLane(
                operations.get(0).id(),
                answer,
                () -> answer.ok("refused", refusals(transactions.deliver(operations))));
    }

    private static List<Map<String, Object>> refusals(Map<Ulid, MpregException> refused) {
        List<Map<String, Object>> all = new ArrayList<>();
        refused.forEach(
                (id, why) ->
                        all.add(
                                WireValues.object(
                                        "operation",
                                        id.toString(),
                                        "code",
                                        why.code().id(),
                                        "message",
                                        why.getMessage(),
                                        "details",
                                        why.details())));
        return all;
    }

    private void list(RequestFields fields, PendingReply answer) {
        answer.ok(
                "transactions",
                transactions.undecided(fields.integer("limit", LIMIT, 1)).stream()
                        .map(this::listed)
                        .toList());
    }

    private Map<String, Object> listed(UndecidedTransaction one) {
        return WireValues.object(
                "transaction",
                one.id().toString(),
                "application",
                one.application(),
                "principal",
                one.principal(),
                "preparedAt",
                session.host().timestamps().text(one.preparedAt()),
                "reason",
                one.reason(),
                "count",
                one.operations(),
                "targets",
                one.targets());
    }

    private void get(RequestFields fields, PendingReply answer) {
        int offset = fields.integer("offset", 0, 0);
        List<DeferredOperation> all = transactions.operations(id(fields));
        List<Map<String, Object>> page = new ArrayList<>();
        long bytes = 0;
        for (int i = offset; i < all.size(); i++) {
            Map<String, Object> form = DeferredForm.toFrame(all.get(i));
            bytes += SizeEstimate.of(form);
            if (bytes > PAGE_BYTES && !page.isEmpty()) {
                break;
            }
            page.add(form);
        }
        answer.ok("operations", page, "count", all.size());
    }
}
