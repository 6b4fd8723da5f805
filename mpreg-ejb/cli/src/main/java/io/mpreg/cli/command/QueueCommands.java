package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.queue.SpelledSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code queue} that show and administer queues. */
@Command(name = "queue", description = "Queues and streams, their messages and dead letters.")
public final class QueueCommands extends BaseCommand {
    static final Table QUEUES =
            new Table()
                    .text("queue", QueueCommands::title)
                    .numbers("ready")
                    .number("unacked", "unacknowledged")
                    .numbers("delayed", "dead")
                    .number("oldest", "oldestMs", Formats::duration)
                    .number("in/s", "sentPerSecond")
                    .number("acked/s", "acknowledgedPerSecond")
                    .text(
                            "consumers",
                            row -> row.text("consumers") + " " + row.text("applications"));
    private static final String SETTINGS =
            "As in annotations, keys or 'queue info': backoff=5s, max-retries=3, ttlMs=500. Either of retainTime=7d and"
                    + " retainBytes=10GiB makes a stream. ratePerSecond=0.5 and maxInFlight=4 limit the deliveries; 0 removes a limit.";

    public QueueCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists queues.")
    void ls(
            @Option(names = "--dead", description = "Only those with dead letters.") boolean dead,
            @Mixin ListOptions options) {
        Row page = rest().list("queues", options.query().with("dead", dead), options.limit);
        terminal.table(page, QUEUES);
        leaderless(page).ifPresent(terminal::note);
    }

    /** Returns a line with the queues that a page lacks because they have no leader. */
    static Optional<String> leaderless(Row page) {
        return Optional.of(page.text("leaderless"))
                .filter(names -> !names.isEmpty())
                .map(names -> "No node serves these queues now: " + names);
    }

    /* A node's own queues have the same names on every node. */
    private static String title(Row queue) {
        String name = queue.text("queue");
        return name
                + (name.startsWith("mpreg.") ? " on " + queue.text("node") : "")
                + (StreamCommands.isStream(queue) ? " (stream)" : "")
                + (queue.text("paused").equals("true") ? " (paused)" : "")
                + (queue.text("throttled").equals("true") ? " (throttled)" : "");
    }

    @Command(
            aliases = "show",
            description = "Shows the figures and settings of a queue, and the groups of a stream.")
    void info(@Parameters(paramLabel = "QUEUE") String queue) {
        Row details = rest().get(path("queues", queue));
        if (terminal.isJson() || !StreamCommands.isStream(details)) {
            terminal.details(details);
            return;
        }
        terminal.details(details.without("groups"));
        terminal.out().println();
        terminal.result(
                details, StreamCommands.GROUPS.lines(details.rows("groups"), terminal.width()));
    }

    @Command(description = "Lists the consumers of a queue.")
    void consumers(@Parameters(paramLabel = "QUEUE") String queue, @Mixin ListOptions options) {
        terminal.table(
                rest().list(path("queues", queue, "consumers"), options.query(), options.limit),
                new Table()
                        .texts("name", "application", "address", "user", "node")
                        .number("unacked", "unacknowledged")
                        .numbers("prefetch"));
    }

    @Command(description = "Lists the transactions that hold messages of a queue.")
    void holds(@Parameters(paramLabel = "QUEUE") String queue, @Mixin ListOptions options) {
        terminal.table(
                rest().list(path("queues", queue, "holds"), options.query(), options.limit),
                new Table()
                        .texts("transaction", "coordinator", "node")
                        .numbers("messages")
                        .time("since", "heldAt"));
    }

    /** The ways to end a hold, named as in the path. */
    enum Ending {
        COMMIT,
        ROLLBACK
    }

    @Command(
            name = "end-hold",
            description = "Ends the hold of a transaction whose node has lost its data.")
    void endHold(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(index = "1", paramLabel = "TRANSACTION") String transaction,
            @Parameters(
                            index = "2",
                            paramLabel = "commit|rollback",
                            description = "Acknowledges its messages, or delivers them again.")
                    Ending ending,
            @Mixin LossConfirmation confirmation) {
        String effect = ending == Ending.COMMIT ? "acknowledged" : "delivered again";
        confirmation.require(
                terminal,
                "The messages of "
                        + queue
                        + " that "
                        + transaction
                        + " holds will be "
                        + effect
                        + ".",
                () -> new UndecidedWork(rest(), transaction).held(queue));
        String verb = ending.name().toLowerCase(Locale.ROOT);
        Row ended =
                rest().send("POST", path("queues", queue, "holds", transaction, verb), Row.of());
        terminal.result(ended, ended.text("messages") + " messages are " + effect + ".");
        if (!ended.text("unanswered").isEmpty()) {
            terminal.note(
                    "No answer from " + ended.text("unanswered") + "; see 'mpreg queue holds'.");
        }
    }

    @Command(description = "Creates a queue.")
    void create(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(index = "1..*", paramLabel = "SETTING=VALUE", description = SETTINGS)
                    @Nullable Map<String, String> settings) {
        terminal.result(
                rest().send(
                                "PUT",
                                path("queues", queue),
                                body(settings == null ? Map.of() : settings),
                                "If-None-Match",
                                "*"),
                "Created " + queue + ".");
    }

    @Command(description = "Changes settings of a queue.")
    void configure(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "SETTING=VALUE",
                            description = SETTINGS)
                    Map<String, String> settings,
            @Option(names = "--dry-run", description = "Only says what would change and be lost.")
                    boolean dryRun,
            @Mixin Confirmation confirmation,
            @Mixin Patience patience)
            throws InterruptedException {
        String path = path("queues", queue);
        Row change = body(settings);
        if (dryRun) {
            Row plan = rest().send("POST", path("queues", queue, "diff"), change);
            List<String> lines =
                    plan.rows("changes").stream().map(DefinitionsCommands::line).toList();
            terminal.result(plan, lines.isEmpty() ? List.of("Nothing to change.") : lines);
            return;
        }
        String asked = change.text("replicas");
        int replicas = asked.matches("\\d") ? Integer.parseInt(asked) : 0;
        if (replicas > 0 && replicas < rest().get(path).row("settings").number("replicas")) {
            confirmation.require(terminal, queue + " will survive the loss of fewer nodes.");
        }
        Row details;
        try {
            details = rest().send("PATCH", path, change);
        } catch (CommandFailure e) {
            if (replicas > 0 && e.isOutage()) {
                terminal.note(
                        "A change of replicas that has begun goes on; repeat the command to follow it.");
            }
            throw e;
        }
        if (replicas > 0) {
            details =
                    patience.await(
                            terminal,
                            details,
                            () -> rest().get(path),
                            QueueCommands::pendingReplicas,
                            "The change goes on; asking for the present number calls it off");
            if (details.row("settings").number("replicas") != replicas) {
                throw CommandFailure.of(
                        ErrorCode.CANCELLED.id(),
                        "another number of replicas was asked for meanwhile");
            }
        }
        terminal.result(details, "Configured " + queue + ".");
    }

    private static String pendingReplicas(Row queue) {
        Row change = queue.row("replicaChange");
        if (change.fields().isEmpty()) {
            return "";
        }
        return change.text("obstacle").isEmpty()
                ? "the messages are being copied"
                : change.text("obstacle");
    }

    @Command(description = "Binds a queue to topic patterns, or replaces their options.")
    void bind(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "PATTERN")
                    List<String> patterns,
            @Option(
                            names = "--selector",
                            paramLabel = "CONDITION",
                            description =
                                    "Only the messages whose headers match, as in \"region = 'eu'\".")
                    @Nullable String selector,
            @Option(names = "--all", description = "Also the publications without a guarantee.")
                    boolean all) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("patterns", patterns));
        if (selector != null) {
            if (selector.isBlank()) {
                throw CommandFailure.wrongUse("--selector is empty; leave it out for all messages");
            }
            body.put("selector", selector);
        }
        if (all) {
            body.put("all", true);
        }
        terminal.result(
                rest().send("POST", path("queues", queue, "bind"), new Row(body)),
                "Bound " + queue + ".");
    }

    @Command(description = "Removes the bindings of topic patterns.")
    void unbind(
            @Parameters(index = "0", paramLabel = "QUEUE") String queue,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "PATTERN")
                    List<String> patterns) {
        Row reply =
                rest().send(
                                "POST",
                                path("queues", queue, "unbind"),
                                new Row(Map.of("patterns", patterns)));
        terminal.result(
                reply, "Removed " + Formats.count((long) reply.number("removed"), "binding") + ".");
    }

    @Command(description = "Stops deliveries.")
    void pause(@Parameters(paramLabel = "QUEUE") String queue) {
        terminal.result(
                rest().send("POST", path("queues", queue, "pause"), Row.of()),
                "Paused " + queue + ".");
    }

    @Command(description = "Resumes deliveries.")
    void resume(@Parameters(paramLabel = "QUEUE") String queue) {
        terminal.result(
                rest().send("POST", path("queues", queue, "resume"), Row.of()),
                "Resumed " + queue + ".");
    }

    @Command(description = "Discards the waiting messages; of a stream, all that it retains.")
    void purge(
            @Parameters(paramLabel = "QUEUE") String queue, @Mixin LossConfirmation confirmation) {
        confirmation.requireName(
                terminal,
                "This discards " + messages(queue, "ready", "delayed") + " of " + queue + ".",
                queue);
        Row reply = rest().send("DELETE", path("queues", queue, "messages"), Row.of());
        terminal.result(
                reply,
                "Discarded " + Formats.count((long) reply.number("purged"), "message") + ".");
    }

    @Command(aliases = "delete", description = "Deletes a queue with its messages.")
    void rm(@Parameters(paramLabel = "QUEUE") String queue, @Mixin LossConfirmation confirmation) {
        confirmation.requireName(
                terminal,
                "This deletes "
                        + queue
                        + " with "
                        + messages(queue, "ready", "delayed", "unacknowledged", "dead")
                        + ".",
                queue);
        terminal.result(
                rest().send("DELETE", path("queues", queue), Row.of()), "Deleted " + queue + ".");
    }

    /* A stream loses all that it retains, whether or not a group waits for it. */
    private String messages(String queue, String... states) {
        Row figures = rest().get(path("queues", queue));
        double count = Stream.of(states).mapToDouble(figures::number).sum();
        if (StreamCommands.isStream(figures)) {
            count =
                    figures.number("nextOffset")
                            - figures.number("firstOffset")
                            + (List.of(states).contains("dead") ? figures.number("dead") : 0);
        }
        return Formats.count((long) count, "message");
    }

    private Row body(Map<String, String> settings) {
        Map<String, Object> body = new LinkedHashMap<>();
        settings.forEach(
                (name, text) -> {
                    Object value =
                            name.matches("(?i).*bytes")
                                    ? text
                                    : Json.parse(Payloads.parse(text).bytes());
                    // As over REST, null keeps a setting.
                    if (value != null) {
                        body.put(name, value);
                    }
                });
        if (!terminal.edition().has(EditionOption.STRICT_COMMANDS)) {
            body.replaceAll(MinuteRetentions::inSetting);
        }
        try {
            return new Row(SpelledSettings.toFields(body));
        } catch (MpregRequestException e) {
            throw CommandFailure.wrongUse(String.valueOf(e.getMessage()));
        }
    }
}
