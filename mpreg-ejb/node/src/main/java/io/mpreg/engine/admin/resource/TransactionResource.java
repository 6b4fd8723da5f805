package io.mpreg.engine.admin.resource;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.transaction.LocalTransactions.Inspection;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.transaction.TransactionForms;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The prepared transactions that wait for an operator's decision. */
final class TransactionResource {
    static final Paging UNDECIDED =
            Paging.by("preparedAt", "transaction", "node")
                    .searching("application", "principal", "targets");

    private final Step<Boolean> holds;

    TransactionResource(MemberSteps steps) {
        holds = steps.add("holds transaction", FieldTypes.FLAG, TransactionResource::holds);
    }

    static Row commit(Inquiry in) {
        return in.reply(TransactionForms.COMMIT, in.client().transactions()::commit);
    }

    static Row rollback(Inquiry in) {
        return in.reply(TransactionForms.ROLLBACK, in.client().transactions()::rollback);
    }

    /** Returns a page of a transaction's operations. Its cursor is the position of the next one. */
    static Row operations(Inquiry in) {
        String cursor = in.given().text("cursor", "0");
        if (!cursor.matches("\\d{1,9}")) {
            throw MpregRequestException.field("cursor", "give the cursor of the previous page");
        }
        Inspection held =
                in.perform(
                        TransactionForms.GET,
                        lookup -> in.client().transactions().inspect(lookup.transaction()));
        int total = held.operations().size();
        MessageResource.Items items = new MessageResource.Items(in);
        int next = Integer.parseInt(cursor);
        while (next < total && items.add(row(in, held, next))) {
            next++;
        }
        return items.page(next < total ? Optional.of(String.valueOf(next)) : Optional.empty())
                .with("total", total);
    }

    private static Row row(Inquiry in, Inspection held, int position) {
        DeferredOperation operation = held.operations().get(position);
        boolean readable = held.readable().test(operation);
        Row row =
                new Row()
                        .with("position", position)
                        .with("operation", operation.id().toString())
                        .with("kind", operation.kind().name())
                        .with("target", operation.target())
                        .with("readable", readable);
        if (!readable) {
            return row;
        }
        Map<String, Object> options = operation.fields();
        options.keySet().removeAll(row.keySet());
        row.with("headers", Objects.requireNonNullElse(options.remove("headers"), Map.of()))
                .with("options", options);
        return PayloadView.addTo(row, in, operation.payload());
    }

    static Stream<Row> own(Inquiry in) {
        return undecided(in)
                .map(one -> Row.of(TransactionForms.UNDECIDED.json(one)).with("node", in.nodeId()));
    }

    private static boolean holds(Inquiry in) {
        return undecided(in)
                .anyMatch(one -> one.id().toString().equalsIgnoreCase(in.text("transaction")));
    }

    private static Stream<UndecidedTransaction> undecided(Inquiry in) {
        in.authorize(TransactionForms.LIST);
        return in.client().transactions().undecided(Integer.MAX_VALUE).stream();
    }

    /** Returns the member that has the request's transaction. */
    String holder(Inquiry in, Operation<?, ?> decision) {
        MemberAnswers<Boolean> all = holds.everywhere(in);
        for (Map.Entry<String, Boolean> answer : all.byNode().entrySet()) {
            if (answer.getValue()) {
                return answer.getKey();
            }
        }
        // The transaction may exist, hidden from this caller.
        in.permissions().authorize(Action.TRANSPORT, decision.name());
        throw all.notFound("undecided transaction", in.text("transaction"));
    }
}
