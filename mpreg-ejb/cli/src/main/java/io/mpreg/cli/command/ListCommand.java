package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Table;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** The verb {@code ls} of the nouns that have no other. */
@Command(name = "ls", aliases = "list")
public final class ListCommand extends BaseCommand implements Runnable {
    static final Table NODES =
            new Table()
                    .texts("node", "state", "status")
                    .number("memory", "memoryBytes", Formats::size)
                    .number("disk free", "diskFreeBytes", Formats::size)
                    .number("clients", "connections")
                    .number("msg/s", "messagesPerSecond")
                    .number("up", "uptimeMs", Formats::duration)
                    .texts("version", "standing");

    @Mixin ListOptions options = new ListOptions();

    private final String path;
    private final Table table;

    private ListCommand(Connector connector, String path, Table table) {
        super(connector);
        this.path = path;
        this.table = table;
    }

    /** Returns a command for each noun. */
    public static List<CommandLine> nouns(Connector connector) {
        return List.of(
                noun(connector, "node", "Members of the cluster.", NODES)
                        .addSubcommand(new ClusterCommands.Forget(connector))
                        .addSubcommand(new DrainCommand(connector))
                        .addSubcommand(new DrainCommand.Resume(connector)),
                noun(
                        connector,
                        "alert",
                        "Active alerts.",
                        new Table()
                                .texts("severity", "node")
                                .time("since", "since")
                                .texts("message")),
                noun(
                        connector,
                        "function",
                        "Functions.",
                        new Table()
                                .texts("function", "versions", "nodes")
                                .numbers("running", "calls", "errors")
                                .number("p99", "p99Ms", Formats::duration)),
                noun(
                        connector,
                        "subscription",
                        "Subscriptions.",
                        new Table()
                                .texts("subscription", "patterns", "group", "application", "node")
                                .numbers("pending")),
                noun(
                                connector,
                                "session",
                                "Connections of clients.",
                                new Table()
                                        .texts("session", "client", "name", "user", "node")
                                        .time("since", "openedAt"))
                        .addSubcommand(new EndSessionCommand(connector)));
    }

    private static CommandLine noun(
            Connector connector, String name, String description, Table table) {
        CommandSpec noun = CommandSpec.create().name(name);
        noun.usageMessage().description(description);
        CommandLine list = new CommandLine(new ListCommand(connector, name + "s", table));
        list.getCommandSpec()
                .usageMessage()
                .description("Lists " + description.toLowerCase(Locale.ROOT));
        return new CommandLine(noun).addSubcommand(list);
    }

    @Override
    public void run() {
        terminal.table(rest().list(path, options.query(), options.limit), table);
    }
}
