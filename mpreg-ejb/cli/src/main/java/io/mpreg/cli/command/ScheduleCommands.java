package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.wire.cron.Cron;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code schedule}. */
@Command(name = "schedule", description = "Schedules, which send one message at each due time.")
public final class ScheduleCommands extends BaseCommand {

    /** The options that define a schedule. */
    static final class Definition {
        @Option(
                names = "--cron",
                description = "Five fields, six with seconds, or a word such as @daily.")
        @Nullable String cron;

        @Option(names = "--every", paramLabel = "DURATION", description = "In place of --cron.")
        @Nullable Duration every;

        @Option(names = "--zone", description = "The time zone of --cron. Default: UTC.")
        @Nullable String zone;

        @Option(names = "--queue", description = "The queue that gets the messages.")
        @Nullable String queue;

        @Option(names = "--topic", description = "In place of --queue.")
        @Nullable String topic;

        @Option(
                names = "--missed",
                description =
                        "The due times to send after an outage: skip, once or all. Default: once.")
        @Nullable MissedPolicy missed;

        @Option(
                names = "--overlap",
                description =
                        "While the previous message is unfinished: skip or allow. Default: allow.")
        @Nullable OverlapPolicy overlap;

        Row body() {
            if ((cron == null) == (every == null)) {
                throw CommandFailure.wrongUse("give either --cron or --every");
            }
            if ((queue == null) == (topic == null)) {
                throw CommandFailure.wrongUse("give either --queue or --topic");
            }
            return Row.of(
                    "cron", cron,
                    "everyMs", every == null ? null : every.toMillis(),
                    "zone", zone,
                    "queue", queue,
                    "topic", topic,
                    "missed", Objects.toString(missed, null),
                    "overlap", Objects.toString(overlap, null));
        }
    }

    public ScheduleCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists schedules.")
    void ls(
            @Mixin ListOptions options,
            @Option(names = "--failing", description = "Only those that cannot send.")
                    @Nullable Boolean failing,
            @Option(
                            names = "--undeclared",
                            description = "Only those that their application no longer declares.")
                    @Nullable Boolean undeclared) {
        terminal.table(
                options.list(
                        rest(), "schedules", Row.of("failing", failing, "undeclared", undeclared)),
                new Table()
                        .texts("schedule")
                        .text("due", ScheduleCommands::times)
                        .text("to", ScheduleCommands::target)
                        .time("next", "next")
                        .time("last", "last")
                        .text("state", ScheduleCommands::state));
    }

    private static String times(Row schedule) {
        return schedule.text("cron").isEmpty()
                ? "every " + Formats.duration(schedule.number("everyMs"))
                : schedule.text("cron") + " " + schedule.text("zone");
    }

    private static String target(Row schedule) {
        String kind = schedule.text("queue").isEmpty() ? "topic" : "queue";
        return kind + " " + schedule.text(kind);
    }

    private static String state(Row schedule) {
        StringJoiner state = new StringJoiner(", ").setEmptyValue("active");
        if (schedule.text("paused").equals("true")) {
            state.add("paused");
        }
        if (schedule.text("undeclared").equals("true")) {
            state.add("no longer declared");
        }
        if (!schedule.text("failure").isEmpty()) {
            state.add("failing: " + schedule.text("failure"));
        }
        return state.toString();
    }

    @Command(aliases = "show", description = "Shows a schedule with its payload.")
    void info(@Parameters(paramLabel = "SCHEDULE") String schedule) {
        terminal.details(rest().get(path("schedules", schedule), Row.of("payload", true)));
    }

    @Command(description = "Creates a schedule, or replaces all of its definition.")
    void put(
            @Parameters(index = "0", paramLabel = "SCHEDULE") String schedule,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "PAYLOAD",
                            description = PayloadSource.ARGUMENT)
                    @Nullable String payload,
            @Mixin Definition definition,
            @Mixin PayloadSource source) {
        Row plain = definition.body();
        Row body =
                source.jsonIfGiven(terminal, payload)
                        .map(json -> plain.with("payload", json))
                        .orElse(plain);
        Row reply = rest().send("PUT", path("schedules", schedule), body);
        String due = "";
        if (!body.text("cron").isEmpty()) {
            String zone = body.text("zone").isEmpty() ? "UTC" : body.text("zone");
            Cron cron = Cron.parse(body.text("cron"), zone);
            cron.warning().ifPresent(text -> terminal.note("Note: " + text + "."));
            due =
                    DateTimeFormatter.ofPattern(
                                    "' Next due: 'EEEE yyyy-MM-dd HH:mm:ss VV.", Locale.ENGLISH)
                            .format(cron.next(Instant.now()).atZone(Cron.zoneOf(zone)));
        }
        terminal.result(
                reply,
                (reply.text("created").equals("true") ? "Created " : "Replaced ")
                        + schedule
                        + "."
                        + due);
    }

    @Command(aliases = "delete", description = "Removes a schedule. Its messages stay.")
    void rm(
            @Parameters(paramLabel = "SCHEDULE") String schedule,
            @Mixin LossConfirmation confirmation) {
        Row found = rest().get(path("schedules", schedule));
        confirmation.requireName(
                terminal,
                "This removes " + schedule + " (" + times(found) + ", to " + target(found) + ").",
                schedule);
        terminal.result(
                rest().send("DELETE", path("schedules", schedule), Row.of()),
                "Removed " + schedule + ".");
    }

    @Command(description = "Stops a schedule. The due times of a pause are never sent.")
    void pause(@Parameters(paramLabel = "SCHEDULE") String schedule) {
        terminal.result(post(schedule, "pause"), "Paused " + schedule + ".");
    }

    @Command(description = "Resumes a schedule.")
    void resume(@Parameters(paramLabel = "SCHEDULE") String schedule) {
        terminal.result(post(schedule, "resume"), "Resumed " + schedule + ".");
    }

    @Command(description = "Sends one additional message of a schedule now.")
    void run(@Parameters(paramLabel = "SCHEDULE") String schedule) {
        Row reply = post(schedule, "run");
        terminal.result(reply, "Ran " + schedule + " with the due time " + reply.text("due") + ".");
    }

    private Row post(String schedule, String verb) {
        return rest().send("POST", path("schedules", schedule, verb), Row.of());
    }
}
