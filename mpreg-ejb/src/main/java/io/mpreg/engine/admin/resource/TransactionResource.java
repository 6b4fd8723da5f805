package io.mpreg.engine.admin.resource;

import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.session.OperationTable;
import io.mpreg.wire.form.FieldTypes;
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
        return in.run("transaction.commit");
    }

    static Row rollback(Inquiry in) {
        return in.run("transaction.rollback");
    }

    static Stream<Row> own(Inquiry in) {
        return undecided(in).map(one -> row(one).with("node", in.nodeId()));
    }

    private static boolean holds(Inquiry in) {
        return undecided(in)
                .anyMatch(one -> one.id().toString().equalsIgnoreCase(in.text("transaction")));
    }

    private static Stream<UndecidedTransaction> undecided(Inquiry in) {
        OperationTable.ALL.authorize(in.permissions(), "transaction.list");
        return in.client().transactions().undecided(Integer.MAX_VALUE).stream();
    }

    private static Row row(UndecidedTransaction one) {
        return new Row()
                .with("transaction", one.id().toString())
                .with("application", one.application())
                .with("principal", one.principal())
                .with("preparedAt", one.preparedAt())
                .with("reason", one.reason())
                .with("count", one.operations())
                .with("targets", one.targets());
    }

    /** Returns the member that has the request's transaction. */
    String holder(Inquiry in, String op) {
        MemberAnswers<Boolean> all = holds.everywhere(in);
        for (Map.Entry<String, Boolean> answer : all.byNode().entrySet()) {
            if (answer.getValue()) {
                return answer.getKey();
            }
        }
        // The transaction may exist, hidden from this caller.
        in.permissions().authorize(Action.TRANSPORT, op);
        throw all.notFound("undecided transaction", in.text("transaction"));
    }
}
