package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The noun {@code branch}. */
@Command(name = "branch", description = "Branches of distributed transactions.")
public final class BranchCommands extends BaseCommand {
    private static final String HEURISTIC =
            " Its transaction manager may decide otherwise; go on only if its log is lost.";

    private static final Table BRANCHES =
            new Table()
                    .texts("transaction", "state", "application", "node")
                    .time("prepared", "preparedAt")
                    .texts("targets", "xid");

    public BranchCommands(Connector connector) {
        super(connector);
    }

    @Command(
            aliases = "list",
            description = "Lists the branches that wait for their transaction manager.")
    void ls(@Mixin ListOptions options) {
        terminal.table(options.list(rest(), "branches", Row.of()), BRANCHES);
    }

    @Command(description = "Commits a branch by hand, which is a heuristic decision.")
    void commit(
            @Parameters(paramLabel = "TRANSACTION") String transaction,
            @Mixin LossConfirmation confirmation) {
        confirmation.require(
                terminal,
                "Commits branch " + transaction + "." + HEURISTIC,
                () -> new UndecidedWork(rest(), transaction).prepared("branches"));
        send("POST", path("branches", transaction, "commit"), "Committed.");
    }

    @Command(description = "Rolls a branch back by hand, which is a heuristic decision.")
    void rollback(
            @Parameters(paramLabel = "TRANSACTION") String transaction,
            @Mixin LossConfirmation confirmation) {
        confirmation.require(
                terminal,
                "Rolls back branch " + transaction + "." + HEURISTIC,
                () -> new UndecidedWork(rest(), transaction).prepared("branches"));
        send("POST", path("branches", transaction, "rollback"), "Rolled back.");
    }

    @Command(description = "Removes the record of a heuristic decision.")
    void forget(
            @Parameters(paramLabel = "TRANSACTION") String transaction,
            @Mixin Confirmation confirmation) {
        confirmation.require(
                terminal,
                "The transaction manager will not learn the outcome of " + transaction + ".");
        send("DELETE", path("branches", transaction), "Forgotten.");
    }

    private void send(String method, String path, String done) {
        terminal.result(rest().send(method, path, Row.of()), done);
    }
}
