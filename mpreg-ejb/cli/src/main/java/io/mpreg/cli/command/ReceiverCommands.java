package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs of {@code receiver}. */
@Command(name = "receiver", description = "The methods, channels and beans of applications.")
public final class ReceiverCommands extends BaseCommand {

    public ReceiverCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the receivers with their states.")
    void ls(@Mixin ListOptions options) {
        terminal.table(options.list(rest(), "receivers", Row.of()), columns());
    }

    /** Returns the table of a list of receivers. */
    public static Table columns() {
        return new Table().texts("application", "receiver", "kind", "node", "state", "reason");
    }
}
