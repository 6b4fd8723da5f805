package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code replica}. */
@Command(name = "replica", description = "The replicas of queues.")
public final class ReplicaCommands extends BaseCommand {
    public ReplicaCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the groups of replicas.")
    void ls(@Mixin ListOptions options) {
        terminal.table(
                rest().list("replicas", options.query(), options.limit),
                new Table()
                        .texts("group", "leader", "nodes")
                        .text("behind", ReplicaCommands::behind)
                        .text("moving to", row -> row.text("movingTo"))
                        .texts("queues"));
    }

    @Command(
            description =
                    "Moves the replicas of a queue, and of all queues in its group, to these nodes.")
    void place(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(index = "1..*", arity = "1..*", split = ",", paramLabel = "NODE")
                    List<String> nodes,
            @Option(names = "--leader", description = "The node that should lead.")
                    @Nullable String leader) {
        terminal.details(
                rest().send(
                                "POST",
                                "replicas/place",
                                Row.of("queue", queue, "nodes", nodes, "leader", leader)));
    }

    @Command(description = "Moves all replicas away from a node.")
    void replace(@Parameters(paramLabel = "NODE") String node, @Mixin Confirmation confirmation) {
        // Scripts run it without --yes.
        if (terminal.isInteractive()) {
            confirmation.require(
                    terminal, "All replicas of " + node + " are copied to other nodes.");
        }
        terminal.details(rest().send("POST", "replicas/replace", Row.of("node", node)));
    }

    @Command(description = "Spreads replicas and leaders evenly.")
    void rebalance() {
        terminal.details(rest().send("POST", "replicas/rebalance", Row.of()));
    }

    private static String behind(Row group) {
        Row lag = group.row("lag");
        return group.texts("behind").stream()
                .map(
                        node ->
                                lag.text(node).isEmpty()
                                        ? node
                                        : node + " (lag " + lag.text(node) + ")")
                .collect(Collectors.joining(", "));
    }
}
