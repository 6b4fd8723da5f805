package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs of {@code receiver}. */
@Command(
        name = "receiver",
        description = "The methods, channels and beans of applications, and declared receivers.")
public final class ReceiverCommands extends BaseCommand {

    public ReceiverCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the receivers with their states.")
    void ls(@Mixin ListOptions options) {
        terminal.table(options.list(rest(), "receivers", Row.of()), columns());
    }

    @Command(
            description =
                    "Keeps a group, or the queue of a persistent name or function, from expiring or being an orphan.")
    void declare(@Mixin StreamCommands.Group group) {
        terminal.result(
                rest().send("POST", "declarations", group.body().with("queue", group.queue)),
                "Declared " + group.title() + ".");
    }

    @Command(description = "Ends your declaration of a receiver, which may make it an orphan.")
    void undeclare(@Mixin StreamCommands.Group group) {
        Row answer =
                rest().send("POST", "declarations/remove", group.body().with("queue", group.queue));
        if (!answer.text("removed").equals("true")) {
            throw CommandFailure.of(
                    ErrorCode.NOT_FOUND.id(), "you have not declared " + group.title());
        }
        terminal.result(answer, "Ended your declaration of " + group.title() + ".");
    }

    /** Returns the table of a list of receivers. */
    public static Table columns() {
        return new Table().texts("application", "receiver", "kind", "node", "state", "reason");
    }
}
