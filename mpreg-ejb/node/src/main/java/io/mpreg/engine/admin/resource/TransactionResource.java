package io.mpreg.engine.admin.resource;

import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.wire.form.FieldTypes;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.transaction.TransactionForms;
import java.util.Map;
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
