package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.BROWSE;
import static io.mpreg.engine.gate.Action.SEND;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.transport.SizeEstimate;
import io.mpreg.wire.Fields;
import io.mpreg.wire.transaction.DeferredForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The transaction operations of one session. Most of them run on several lanes, so that the threads
 * of one client share forces and do not hold up its other requests. The requests of one transaction
 * share a lane, and keep their order.
 */
public final class TransactionOperations {

    private static final int LIMIT = 100;

    /** The size at which a page of operations ends. */
    private static final int PAGE_BYTES = 256 << 10;

    private final SessionCore session;
    private final TransactionClient transactions;

    public TransactionOperations(SessionCore session) {
        this.session = session;
        this.transactions = session.client().transactions();
    }

    public static void operations(OperationRows<TransactionOperations> rows) {
        rows.addByHand("transaction.check", SEND, READER, TransactionOperations::check);
        rows.addByHand("transaction.prepare", SEND, READER, TransactionOperations::prepare);
        rows.breaker(UNLESS_FORCED)
                .addByHand("transaction.commit", SEND, READER, TransactionOperations::commit);
        rows.breaker(UNLESS_FORCED)
                .addByHand("transaction.rollback", SEND, READER, TransactionOperations::rollback);
        rows.addByHand("transaction.deliver", SEND, READER, TransactionOperations::deliver);
        rows.addByHand("transaction.list", BROWSE, WORKER, TransactionOperations::list);
        rows.addByHand("transaction.get", BROWSE, WORKER, TransactionOperations::get);
    }

    private static Ulid id(Fields fields) {
        return fields.optionalUlid("transaction")
                .orElseThrow(() -> fields.invalid("transaction", "it is missing"));
    }

    private static List<DeferredOperation> read(Fields fields) {
        List<Fields> objects = fields.objects("operations");
        if (objects.isEmpty()) {
            throw fields.invalid("operations", "at least one is needed");
        }
        return objects.stream().map(TransactionOperations::operation).toList();
    }

    private static DeferredOperation operation(Fields fields) {
        Payload payload = fields.payload("payload");
        try {
            return DeferredOperation.of(fields.fields(), payload);
        } catch (MpregRequestException e) {
            throw fields.invalid(
                    String.valueOf(e.details().get("field")),
                    String.valueOf(e.details().get("reason")));
        }
    }

    private void onLane(Ulid id, PendingReply answer, Runnable action) {
        session.runOnLane(id, answer, action);
    }

    private void check(Fields fields, PendingReply answer) {
        List<DeferredOperation> operations = read(fields);
        onLane(
                operations.get(0).id(),
                answer,
                () -> {
                    operations.forEach(transactions::check);
                    answer.ok();
                });
    }

    private void prepare(Fields fields, PendingReply answer) {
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

    private void commit(Fields fields, PendingReply answer) {
        Ulid id = id(fields);
        onLane(id, answer, () -> answer.ok("found", transactions.commit(id)));
    }

    private void rollback(Fields fields, PendingReply answer) {
        Ulid id = id(fields);
        onLane(id, answer, () -> answer.ok("found", transactions.rollback(id)));
    }

    private void deliver(Fields fields, PendingReply answer) {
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

    private void list(Fields fields, PendingReply answer) {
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

    private void get(Fields fields, PendingReply answer) {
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
