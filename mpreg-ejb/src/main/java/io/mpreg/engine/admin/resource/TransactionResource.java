package io.mpreg.engine.admin.resource;

import io.mpreg.api.transaction.UndecidedTransaction;
import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Paging;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.session.OperationTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The prepared transactions that wait for an operator's decision. */
final class TransactionResource {
    private final Handlers handlers;

    TransactionResource(Handlers handlers) {
        this.handlers = handlers;
    }

    void register() {
        handlers.addList(
                        "listTransactions",
                        Paging.by("preparedAt", "transaction", "node")
                                .searching("application", "principal", "targets"),
                        TransactionResource::own)
                .add(
                        "transaction.part",
                        in ->
                                new Row()
                                        .with(
                                                "items",
                                                own(in).filter(
                                                                row ->
                                                                        row.text("transaction")
                                                                                .equalsIgnoreCase(
                                                                                        in.text(
                                                                                                "transaction")))
                                                        .toList()));
        for (String decision : List.of("commit", "rollback")) {
            String op = "transaction." + decision;
            handlers.addAt(decision + "Transaction", in -> holder(in, op), in -> in.run(op));
        }
    }

    private static Stream<Row> own(Inquiry in) {
        OperationTable.ALL.authorize(in.permissions(), "transaction.list");
        return in.client().transactions().undecided(Integer.MAX_VALUE).stream()
                .map(one -> row(one).with("node", in.nodeId()));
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

    private String holder(Inquiry in, String op) {
        Handlers.Gathered all = handlers.gather("transaction.part", in);
        Optional<Row> found = all.items().findFirst();
        if (found.isEmpty()) {
            // The transaction may exist, hidden from this caller.
            in.permissions().authorize(Action.TRANSPORT, op);
            throw all.missing("undecided transaction", in.text("transaction"));
        }
        return found.get().text("node");
    }
}
