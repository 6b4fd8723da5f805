package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verbs of {@code link}. */
@Command(name = "link", description = "Links to other clusters.")
public final class LinkCommands extends BaseCommand {
    public LinkCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists links.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                rest().list("links", options.query(), options.limit),
                new Table()
                        .texts("cluster", "node", "up", "breaker")
                        .number("latency", "latencyMs", Formats::duration)
                        .numbers("sent", "received", "queued")
                        .text("last error", row -> row.row("details").text("lastError")));
    }

    @Command(description = "Shows the clusters of the federation and the routes to them.")
    void plan(
            @Option(names = "--dot", description = "Prints the graph for Graphviz.") boolean dot) {
        Row plan = rest().get("federation/plan");
        terminal.result(plan, plan.text(dot ? "dot" : "text").lines().toList());
    }
}
