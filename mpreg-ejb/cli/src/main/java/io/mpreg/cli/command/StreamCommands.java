package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;
import static java.util.Objects.requireNonNull;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.PositionText;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.wire.queue.StreamForms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code queue} for streams. */
public final class StreamCommands extends BaseCommand {
    static final Table GROUPS =
            new Table()
                    .text(
                            "group",
                            row -> row.text("group").isEmpty() ? "(default)" : row.text("group"))
                    .numbers("offset", "lag", "missed");

    private static final String OUTSIDE = "That position is outside the retained messages";

    /** A consumer group of a stream. */
    static final class Group {
        @Parameters(index = "0", paramLabel = "QUEUE")
        String queue = "";

        @Option(names = "--group", description = "The consumer group. Default: the default group.")
        @Nullable String name;

        Row body() {
            checkGroup(name);
            return Row.of("group", name);
        }

        String title() {
            return (name == null ? "the default group" : "group " + name) + " of " + queue;
        }
    }

    public StreamCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(new Read(), new Seek(), new RangeRedelivery(connector), new DeleteGroup());
    }

    /** Returns whether a queue of the REST interface is a stream. */
    static boolean isStream(Row queue) {
        return !queue.text("nextOffset").isEmpty();
    }

    /** Refuses an empty name: an unset variable of a script must not choose the default group. */
    static void checkGroup(@Nullable String name) {
        if (name != null && name.isBlank()) {
            throw CommandFailure.wrongUse(
                    "--group is empty; leave it out to take the default group");
        }
    }

    /** Returns the note for a position that the node has replaced with the nearest one. */
    static String adjusted(long offset) {
        return OUTSIDE + "; the nearest is offset " + offset + ".";
    }

    @Command(name = "read", description = "Lists the messages of a stream, without a group.")
    final class Read implements Runnable {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Option(
                names = "--from",
                paramLabel = "POSITION",
                description = PositionText.FORMS + ". Default: first.")
        StreamPosition from = StreamPosition.FIRST;

        @Option(names = "--pattern", description = "Only messages whose topic matches.")
        @Nullable String pattern;

        @Option(names = "--limit", description = "The greatest number of messages. Default: 20.")
        int limit = 20;

        @Override
        public void run() {
            positive("--limit", limit);
            Row query = start().with("payload", true);
            Row pages = pages(pattern == null ? query : query.with("pattern", pattern));
            Table table =
                    new Table()
                            .numbers("offset")
                            .time("sent", "sentAt")
                            .texts("topic")
                            .text("payload", Payloads::textOf);
            terminal.result(pages, table.lines(pages.rows("items"), terminal.width()));
            if (pages.text("adjusted").equals("true")) {
                terminal.note(OUTSIDE + "; the nearest one was taken.");
            }
            if (!terminal.isJson() && !pages.text("cursor").isEmpty()) {
                terminal.note("There are more; go on with --from " + pages.text("next") + ".");
            }
        }

        private Row start() {
            return switch (from.kind()) {
                case FIRST -> Row.of();
                case NEXT -> Row.of("offset", stream(queue).text("nextOffset"));
                case OFFSET -> Row.of("offset", from.value());
                case TIME -> Row.of("time", Instant.ofEpochMilli(from.value()));
            };
        }

        /* A later page is adjusted if the retention overtakes the reader. */
        private Row pages(Row query) {
            List<Map<?, ?>> items = new ArrayList<>();
            boolean adjusted = false;
            Row next = query;
            Row page;
            do {
                page =
                        rest().get(
                                        path("queues", queue, "stream"),
                                        next.with("limit", limit - items.size()));
                page.rows("items").forEach(item -> items.add(item.fields()));
                adjusted |= page.text("adjusted").equals("true");
                next = query.with("cursor", page.text("cursor"));
            } while (items.size() < limit && !page.text("cursor").isEmpty());
            return page.with("items", items).with("adjusted", adjusted);
        }
    }

    @Command(name = "seek", description = "Moves a group of a stream, or creates a missing one.")
    final class Seek implements Runnable {
        @Mixin Group group = new Group();

        @Option(
                names = "--to",
                required = true,
                paramLabel = "POSITION",
                description = PositionText.FORMS + ".")
        StreamPosition to = StreamPosition.FIRST;

        @Mixin LossConfirmation confirmation = new LossConfirmation();

        @Override
        public void run() {
            Row body = group.body().with("from", requireNonNull(StreamForms.POSITION.json(to)));
            Optional<Row> known = find(stream(group.queue), group);
            confirmation.require(
                    terminal,
                    known.map(this::move)
                            .orElse("This creates " + group.title() + " at " + to + "."));
            Row start = rest().send("POST", path("queues", group.queue, "groups", "seek"), body);
            String done = known.isPresent() ? "Moved %s to offset %s." : "Created %s at offset %s.";
            terminal.result(start, done.formatted(group.title(), start.text("offset")));
            if (start.text("adjusted").equals("true")) {
                terminal.note(adjusted((long) start.number("offset")));
            }
        }

        private String move(Row known) {
            return "This moves "
                    + group.title()
                    + " from offset "
                    + known.text("offset")
                    + " to "
                    + to
                    + ". It skips the earlier messages, and gets all later ones, also a second time.";
        }
    }

    @Command(
            name = "rm-group",
            aliases = "delete-group",
            description =
                    "Deletes a group that has no consumer, if it is of a stream, has a backlog or was declared.")
    final class DeleteGroup implements Runnable {
        @Mixin Group group = new Group();
        @Mixin LossConfirmation confirmation = new LossConfirmation();

        @Override
        public void run() {
            Row body = group.body();
            confirmation.requireName(
                    terminal,
                    "This deletes " + group.title() + loss(),
                    group.name == null ? group.queue : group.name);
            terminal.result(
                    rest().send("POST", path("queues", group.queue, "groups", "delete"), body),
                    "Deleted " + group.title() + ".");
        }

        /* Only a stream lists its groups. The node judges those of another queue. */
        private String loss() {
            Row queue = rest().get(path("queues", group.queue));
            if (!isStream(queue) && !group.body().text("group").isEmpty()) {
                return " with the messages that wait for it.";
            }
            Row known = find(requireStream(group.queue, queue), group).orElseThrow(this::missing);
            return " with its dead letters. It has "
                    + Formats.count((long) known.number("lag"), "message")
                    + " to go.";
        }

        private CommandFailure missing() {
            return CommandFailure.of(
                    ErrorCode.NOT_FOUND.id(),
                    group.title() + " does not exist; 'queue info' lists the groups");
        }
    }

    private Row stream(String name) {
        return requireStream(name, rest().get(path("queues", name)));
    }

    private static Row requireStream(String name, Row queue) {
        if (!isStream(queue)) {
            throw CommandFailure.of(
                    ErrorCode.BAD_REQUEST.id(),
                    "queue '" + name + "' is no stream; it needs retainMs or retainBytes");
        }
        return queue;
    }

    private static Optional<Row> find(Row stream, Group wanted) {
        return stream.rows("groups").stream()
                .filter(row -> row.text("group").equals(wanted.body().text("group")))
                .findFirst();
    }
}
