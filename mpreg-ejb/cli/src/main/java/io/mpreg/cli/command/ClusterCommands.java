package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code cluster}, and {@code node forget}. */
@Command(name = "cluster", description = "The registry of the cluster, and its repair.")
public final class ClusterCommands extends BaseCommand {
    private static final String WORKFLOWS = "mpreg.rpc.replicated.calls";
    private static final String NOTHING_LOST = "Nothing has lost its majority.";

    private static final String FORCE =
            "Goes on although the database shows that an absent node is alive.";

    public ClusterCommands(Connector connector) {
        super(connector);
    }

    @Command(description = "Shows the registry of definitions, and the state of each node.")
    void registry() {
        Row registry = rest().get("cluster/registry");
        List<String> lines = new ArrayList<>();
        for (String name :
                List.of(
                        "registry",
                        "leader",
                        "voters",
                        "index",
                        "current",
                        "provisional",
                        "level",
                        "heldBackBy",
                        "obstacle")) {
            if (!registry.text(name).isEmpty() || name.equals("leader")) {
                lines.add(line(name, registry));
            }
        }
        lines.add("");
        lines.addAll(
                new Table()
                        .texts("node", "state", "index")
                        .lines(registry.rows("nodes"), terminal.width()));
        List<String> pair = FailoverNotes.ofPair(registry);
        if (!pair.isEmpty()) {
            lines.add("");
            lines.addAll(pair);
        }
        terminal.result(registry, lines);
    }

    private static String line(String name, Row row) {
        return String.format("%-12s %s", name, row.text(name).isEmpty() ? "none" : row.text(name));
    }

    @Command(
            description =
                    "Recovers from the best surviving copies after a majority is lost for good.")
    void recover(
            @Option(names = "--dry-run", description = "Only says what may be lost.")
                    boolean dryRun,
            @Option(names = "--force", description = FORCE) boolean force,
            @Mixin Confirmation confirmation) {
        Row plan = rest().send("POST", "cluster/recover", Row.of("dryRun", true));
        List<String> losses = losses(plan);
        if (dryRun || losses.isEmpty()) {
            terminal.result(plan, losses.isEmpty() ? List.of(NOTHING_LOST) : losses);
            return;
        }
        if (!plan.text("refusal").isEmpty() && !force) {
            throw CommandFailure.of(ErrorCode.CONFLICT.id(), plan.text("refusal"));
        }
        losses.forEach(terminal::note);
        confirmation.require(
                terminal, "If the absent nodes can still be started, start them instead.");
        // A node of 0.5.0 refuses the field.
        Row done = rest().send("POST", "cluster/recover", force ? Row.of("force", true) : Row.of());
        List<String> lines = new ArrayList<>();
        if (!done.row("registry").fields().isEmpty()) {
            lines.add("Recovered the registry.");
        }
        done.rows("groups")
                .forEach(group -> lines.add("Recovered group " + group.text("group") + "."));
        terminal.result(done, lines.isEmpty() ? List.of(NOTHING_LOST) : lines);
    }

    private static List<String> warnings(Row plan) {
        return plan.texts("warnings").stream().map(text -> "Warning: " + text + ".").toList();
    }

    private static List<String> losses(Row plan) {
        List<String> lines = new ArrayList<>(warnings(plan));
        Row registry = plan.row("registry");
        if (!registry.fields().isEmpty()) {
            lines.add(
                    "The registry goes on from the copy of "
                            + registry.text("source")
                            + ". Definitions that only these nodes have are missing until they return: "
                            + registry.text("absent"));
        }
        for (Row group : plan.rows("groups")) {
            lines.add(
                    "Group "
                            + group.text("group")
                            + (group.text("source").isEmpty()
                                    ? " has no replica left. These queues start empty: "
                                    : " goes on from the replica on "
                                            + group.text("source")
                                            + ". These queues may lose their latest messages, and deliver acknowledged ones again: ")
                            + group.text("queues"));
            if (group.texts("queues").contains(WORKFLOWS)) {
                lines.add(
                        "The latest workflows, signals and cancellations may be missing, so a cancelled workflow can go on, and end a second time. Others may repeat their latest steps and their onEnd, which an outbox's tables skip, or wait for a verdict.");
            }
        }
        return lines;
    }

    /** The verb {@code forget} of {@code node}. */
    @Command(name = "forget", description = "Removes a node that is gone for good.")
    static final class Forget extends BaseCommand implements Runnable {
        @Parameters(paramLabel = "NODE")
        String node = "";

        @Option(names = "--dry-run", description = "Only says what would be lost.")
        boolean dryRun;

        @Option(names = "--force", description = FORCE)
        boolean force;

        @Mixin Confirmation confirmation = new Confirmation();

        Forget(Connector connector) {
            super(connector);
        }

        @Override
        public void run() {
            String path = RestClient.path("nodes", node);
            if (dryRun) {
                Row plan = rest().send("DELETE", path + "?dryRun=true", Row.of());
                List<String> lines = new ArrayList<>(warnings(plan));
                lines.add(line("emptied", plan));
                lines.add(line("replaced", plan));
                lines.add(
                        "Keep its data folder: work that only it has, as after a recovery, is imported if it returns.");
                terminal.result(plan, lines);
                return;
            }
            confirmation.require(
                    terminal,
                    "The queues that only "
                            + node
                            + " stores start empty on other nodes, and its replicas are replaced.");
            Row effects = rest().send("DELETE", force ? path + "?force=true" : path, Row.of());
            terminal.result(
                    effects,
                    List.of(
                            line("emptied", effects),
                            line("replaced", effects),
                            line("incomplete", effects)));
        }
    }
}
