package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs of {@code monitor}. */
@Command(name = "monitor", description = "The monitors that applications add.")
public final class ApplicationMonitorCommands extends BaseCommand {

    public ApplicationMonitorCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the monitors with their latest readings.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                options.list(rest(), "monitors", Row.of()),
                new Table()
                        .texts("application", "monitor", "node", "status", "message")
                        .text("VALUES", row -> row.row("values").json()));
    }
}
