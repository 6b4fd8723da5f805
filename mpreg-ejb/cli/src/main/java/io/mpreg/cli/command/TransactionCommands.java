package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The noun {@code transaction}. */
@Command(name = "transaction", description = "Undecided transactions.")
public final class TransactionCommands extends BaseCommand {
    private static final Table TRANSACTIONS =
            new Table()
                    .texts("transaction", "application", "node")
                    .time("prepared", "preparedAt")
                    .texts("targets");

    public TransactionCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists undecided transactions.")
    void ls(@Mixin ListOptions options) {
        terminal.table(options.list(rest(), "transactions", Row.of()), TRANSACTIONS);
    }

    @Command(description = "Shows the messages of an undecided transaction.")
    void show(
            @Parameters(paramLabel = "TRANSACTION") String transaction,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "20",
                            description = "The greatest number of messages. Default: 20.")
                    int limit) {
        Row page =
                rest().list(
                                path("transactions", transaction, "operations"),
                                Row.of("payload", true),
                                limit);
        // A table would cut the payloads, by which the operator decides.
        terminal.result(
                page, page.rows("items").stream().flatMap(one -> lines(one).stream()).toList());
        if (!terminal.isJson() && !page.text("cursor").isEmpty()) {
            terminal.note("There are " + page.text("total") + " in all; raise --limit.");
        }
    }

    private static List<String> lines(Row operation) {
        List<String> lines = new ArrayList<>();
        lines.add(operation.text("kind") + " " + operation.text("target"));
        for (String part : List.of("options", "headers")) {
            operation
                    .row(part)
                    .fields()
                    .forEach((name, value) -> lines.add("  " + name + ": " + value));
        }
        if (!operation.text("readable").equals("true")) {
            lines.add("  (you may not read it at its target)");
        } else if (!operation.text("kind").equals("INVALIDATE")) {
            lines.add("  " + Payloads.textOf(operation));
        }
        return lines;
    }

    @Command(description = "Sends the messages of an undecided transaction.")
    void commit(
            @Parameters(paramLabel = "TRANSACTION") String transaction,
            @Mixin LossConfirmation confirmation) {
        confirmation.require(
                terminal,
                "Sends the messages of "
                        + transaction
                        + ". Go on only if your database has its changes.",
                () -> new UndecidedWork(rest(), transaction).prepared("transactions"));
        decide(transaction, "commit", "Committed.");
    }

    @Command(description = "Discards the messages of an undecided transaction.")
    void rollback(
            @Parameters(paramLabel = "TRANSACTION") String transaction,
            @Mixin LossConfirmation confirmation) {
        confirmation.require(
                terminal,
                "Discards the messages of "
                        + transaction
                        + ". Go on only if your database lacks its changes.",
                () -> new UndecidedWork(rest(), transaction).prepared("transactions"));
        decide(transaction, "rollback", "Rolled back.");
    }

    private void decide(String transaction, String verb, String done) {
        terminal.result(
                rest().send("POST", path("transactions", transaction, verb), Row.of()), done);
    }
}
