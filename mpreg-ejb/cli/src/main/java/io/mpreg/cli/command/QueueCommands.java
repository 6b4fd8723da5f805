package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.wire.DurationText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code queue} that show and administer queues. */
@Command(name = "queue", description = "Queues, their messages and dead letters.")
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
    private static final String SETTINGS = "As in 'queue info', such as maxRetries=3 or ttlMs=5m.";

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
                + (queue.text("paused").equals("true") ? " (paused)" : "");
    }

    @Command(description = "Shows the figures and settings of a queue.")
    void info(@Parameters(paramLabel = "QUEUE") String queue) {
        terminal.details(rest().get(path("queues", queue)));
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
                    Map<String, String> settings) {
        terminal.result(
                rest().send("PATCH", path("queues", queue), body(settings)),
                "Configured " + queue + ".");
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

    @Command(description = "Discards the waiting messages.")
    void purge(@Parameters(paramLabel = "QUEUE") String queue, @Mixin Confirmation confirmation) {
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
    void rm(@Parameters(paramLabel = "QUEUE") String queue, @Mixin Confirmation confirmation) {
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

    private String messages(String queue, String... states) {
        return Formats.count(
                (long)
                        Stream.of(states)
                                .mapToDouble(rest().get(path("queues", queue))::number)
                                .sum(),
                "message");
    }

    private static Row body(Map<String, String> settings) {
        Map<String, Object> body = new LinkedHashMap<>();
        settings.forEach(
                (name, value) -> {
                    Optional<Duration> duration =
                            name.endsWith("Ms") && !value.matches("\\d+")
                                    ? DurationText.parse(value)
                                    : Optional.empty();
                    body.put(
                            name,
                            duration.<Object>map(Duration::toMillis)
                                    .orElseGet(() -> Payloads.json(Payloads.parse(value))));
                });
        return new Row(body);
    }
}
