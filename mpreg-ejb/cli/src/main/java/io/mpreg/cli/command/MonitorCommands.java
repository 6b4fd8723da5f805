package io.mpreg.cli.command;

import static io.mpreg.cli.terminal.Formats.count;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code timeline}, {@code events}, {@code config} and {@code check}. */
public final class MonitorCommands extends BaseCommand {
    private static final int MAX_REASONS = 5;
    private static final int MAX_ALERTS = 1_000;
    private static final Table EVENTS =
            new Table()
                    .time("time", "timestamp")
                    .texts("cluster", "node")
                    .text(
                            "event",
                            row ->
                                    row.text("type")
                                            + (row.text("success").equals("true") ? "" : " FAILED"))
                    .texts("topic")
                    .text("queue", row -> row.row("details").text("queue"))
                    .number("took", "latencyNs", nanos -> Formats.duration(nanos / 1e6))
                    .text("id", row -> row.text("trackingId"))
                    .text("step", row -> row.row("details").text("command"))
                    .text("function", row -> row.row("details").text("function"));

    /** The states of a monitoring plugin, in the order of their exit codes. */
    private enum CheckState {
        OK,
        WARNING,
        CRITICAL,
        UNKNOWN
    }

    public MonitorCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(new Timeline(), new Events(), new Config(), new Check());
    }

    @Command(
            name = "timeline",
            description = "Shows what happened to a message, call or correlation.")
    final class Timeline implements Runnable {
        @Parameters(paramLabel = "ID")
        String id = "";

        @Override
        public void run() {
            Row page = rest().list("timeline", Row.of("id", id), Integer.MAX_VALUE);
            if (page.rows("items").isEmpty() && page.text("unanswered").isEmpty()) {
                throw CommandFailure.of(
                        ErrorCode.NOT_FOUND.id(),
                        "no node remembers " + id + "; 'mpreg events' lists recent ids");
            }
            terminal.table(page, EVENTS);
        }
    }

    @Command(name = "events", description = "Searches recent events, newest first.")
    final class Events implements Runnable {
        @Option(names = "--topic", description = "A pattern.")
        @Nullable String topic;

        @Option(names = "--system", description = "Such as rpc, pubsub, queue or cache.")
        @Nullable String system;

        @Option(names = "--failed", description = "Only failures.")
        boolean failed;

        @Option(names = "--since", description = "A time, or an age such as 15m.")
        @Nullable String since;

        @Option(names = "--limit", description = "The greatest number of events. Default: 50.")
        int limit = 50;

        @Override
        public void run() {
            Row query = Row.of("topic", topic, "system", system, "since", since);
            terminal.table(
                    rest().list("events", failed ? query.with("failed", true) : query, limit),
                    EVENTS);
        }
    }

    @Command(name = "config", description = "Shows the effective configuration of a node.")
    final class Config implements Runnable {
        @Parameters(arity = "0..1", paramLabel = "NODE")
        @Nullable String node;

        @Mixin ListOptions options = new ListOptions();

        @Override
        public void run() {
            String path =
                    RestClient.path(
                            "nodes",
                            node == null ? rest().get("me").text("node") : node,
                            "configuration");
            terminal.table(
                    rest().list(path, options.query(), options.limit),
                    new Table().texts("key", "value", "source"));
        }
    }

    @Command(
            name = "check",
            description =
                    "Checks health and alerts as a Nagios plugin: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN.",
            exitCodeOnInvalidInput = 3)
    final class Check implements Callable<Integer> {
        @Option(
                names = "--safe-to-stop",
                arity = "0..1",
                paramLabel = "NODE",
                description =
                        "Checks instead whether a node may stop now; by default the one that answers.")
        @Nullable String stopping;

        @Option(
                names = "--receivers",
                description = "Also lists the receivers of all applications, below the verdict.")
        boolean receivers;

        @Option(
                names = "--production",
                description =
                        "Checks instead what the cluster and its applications lack for production, each with its remedy.")
        boolean production;

        @Option(
                names = "--accept",
                split = "\\s*,\\s*",
                splitSynopsisLabel = ",",
                paramLabel = "NEED",
                description =
                        "With --production, what you do without on purpose: login, tls, copies, vote, outbox, durability, replication, keepalive, readers, jpa, edition or dev.")
        List<ProductionCheck.Need> accepted = new ArrayList<>();

        @Override
        public Integer call() {
            try {
                if (production ? stopping != null || receivers : !accepted.isEmpty()) {
                    throw CommandFailure.wrongUse(
                            "--accept needs --production, which goes with neither --safe-to-stop nor --receivers");
                }
                if (production) {
                    return checkProduction(accepted);
                }
                if (stopping != null) {
                    Row answer =
                            rest().get(
                                            "safe-to-stop",
                                            Row.of("node", stopping.isEmpty() ? null : stopping));
                    return verdict(
                            CheckState.OK,
                            "node '" + answer.text("node") + "' is safe to stop",
                            "");
                }
                Row health = rest().get("health");
                Map<Boolean, List<Row>> byNotice =
                        rest()
                                .list("alerts", Row.of("sort", "severity"), MAX_ALERTS)
                                .rows("items")
                                .stream()
                                .collect(Collectors.partitioningBy(MonitorCommands::isNotice));
                List<Row> alerts = byNotice.getOrDefault(false, List.of());
                Row totals = rest().get("overview").row("totals");
                CheckState state =
                        Stream.concat(
                                        Stream.of(health.text("status")),
                                        alerts.stream().map(alert -> alert.text("severity")))
                                .map(MonitorCommands::state)
                                .max(Comparator.naturalOrder())
                                .orElseThrow();
                String figures =
                        Stream.of("ready", "unacknowledged", "dead", "connections")
                                .map(name -> name + "=" + totals.text(name))
                                .collect(Collectors.joining(" ", " | ", ""));
                Row listed =
                        receivers ? rest().list("receivers", Row.of(), Integer.MAX_VALUE) : null;
                boolean healthy = state == CheckState.OK;
                CheckCauses found = healthy ? CheckCauses.NONE : CheckCauses.of(rest());
                int exit =
                        verdict(
                                state,
                                healthy ? "all healthy" : reasons(health, alerts),
                                found,
                                figures);
                byNotice.getOrDefault(true, List.of()).stream()
                        .limit(MAX_REASONS)
                        .forEach(alert -> terminal.note(alert.text("message")));
                if (!found.lacksMajority()) {
                    FailoverNotes.of(rest()).forEach(terminal::note);
                }
                if (listed != null) {
                    terminal.table(listed, ReceiverCommands.columns());
                }
                return exit;
            } catch (CommandFailure e) {
                return verdict(
                        e.isOutage() ? CheckState.WARNING : CheckState.UNKNOWN,
                        String.valueOf(e.getMessage()),
                        "");
            }
        }
    }

    private int checkProduction(List<ProductionCheck.Need> accepted) {
        ProductionCheck check = new ProductionCheck(rest());
        List<ProductionCheck.Finding> lacking =
                check.findings().stream().filter(one -> !accepted.contains(one.need())).toList();
        CheckState state = lacking.isEmpty() ? CheckState.OK : CheckState.WARNING;
        String message =
                (lacking.isEmpty() ? "ready" : "not ready")
                        + " for production ("
                        + check.scope()
                        + ")";
        List<String> lines = new ArrayList<>(List.of(statusLine(state, message)));
        lacking.forEach(one -> lines.add(one.line()));
        List<ProductionCheck.Finding> notes =
                check.notes().stream().filter(one -> !accepted.contains(one.need())).toList();
        terminal.result(
                Row.of(
                        "state",
                        state,
                        "message",
                        message,
                        "findings",
                        lacking.stream().map(one -> one.row().fields()).toList()),
                lines);
        notes.forEach(one -> terminal.note("Note on " + one.line()));
        if (check.alerts() > 0) {
            terminal.note(
                    "This checks only the set-up. The cluster has "
                            + count(check.alerts(), "alert")
                            + " now, so work may be stopped; run 'mpreg check'.");
        }
        return state.ordinal();
    }

    static String reasons(Row health, List<Row> alerts) {
        String known = health.text("reasons");
        List<String> all =
                Stream.concat(
                                health.texts("reasons").stream(),
                                alerts.stream()
                                        .map(alert -> alert.text("message"))
                                        .filter(message -> !known.contains(message)))
                        .toList();
        return all.stream().limit(MAX_REASONS).collect(Collectors.joining("; "))
                + (all.size() > MAX_REASONS ? "; and more, see mpreg alert ls" : "");
    }

    /* Groups and names that are meant to be short-lived expire in a healthy cluster too. */
    private static boolean isNotice(Row alert) {
        return alert.text("alert").equals("expiring") && alert.text("severity").equals("WARNING");
    }

    private static CheckState state(String status) {
        return switch (status) {
            case "HEALTHY" -> CheckState.OK;
            case "CRITICAL" -> CheckState.CRITICAL;
            default -> CheckState.WARNING;
        };
    }

    /* Scripts may read the reasons, in the JSON and in the line. */
    private int verdict(CheckState state, String reasons, CheckCauses found, String figures) {
        if (found.causes().isEmpty()) {
            return verdict(state, reasons, figures);
        }
        boolean folds =
                terminal.isInteractive() || terminal.edition().has(EditionOption.CHECK_FOLDS);
        terminal.result(
                Row.of(
                        "state",
                        state,
                        "message",
                        reasons,
                        "causes",
                        found.causes().stream().map(Row::fields).toList()),
                statusLine(state, folds ? found.text() : found.before(reasons)) + figures);
        if (folds) {
            found.symptoms().forEach(terminal::note);
        }
        return state.ordinal();
    }

    private int verdict(CheckState state, String message, String figures) {
        terminal.result(
                Row.of("state", state, "message", message), statusLine(state, message) + figures);
        return state.ordinal();
    }

    private static String statusLine(CheckState state, String message) {
        return "MPREG " + state + " - " + message.replace('|', '/');
    }
}
