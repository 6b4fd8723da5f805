package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The verbs {@code why}, {@code find}, {@code remove}, {@code release}, {@code retry} and {@code
 * edit}.
 */
public final class RepairCommands extends BaseCommand {
    /** Some messages of a queue. */
    static final class Named {
        @Parameters(index = "0", paramLabel = "QUEUE")
        String queue = "";

        @Option(names = "--id", required = true, description = "A message; may be repeated.")
        List<String> ids = new ArrayList<>();

        List<String> distinct() {
            return ids.stream().map(id -> id.toUpperCase(Locale.ROOT)).distinct().toList();
        }

        String text() {
            return Formats.count(distinct().size(), "message") + " of " + queue;
        }
    }

    public RepairCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(
                new Why(),
                new Find(),
                new Remove(),
                new Release(),
                new Retry(),
                new Reject(),
                new Edit());
    }

    @Command(name = "why", description = "Explains why a queue is not delivering.")
    final class Why implements Runnable {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Override
        public void run() {
            Row why = rest().get(path("queues", queue, "why"));
            String id = why.row("message").text("messageId");
            terminal.result(
                    why,
                    why.text("text") + (why.text("text").contains(id) ? "" : " Message: " + id));
        }
    }

    @Command(name = "find", description = "Searches the messages of all queues, in all states.")
    final class Find implements Runnable {
        @Parameters(
                arity = "0..1",
                paramLabel = "TEXT",
                description =
                        "A part of the id, the topic, a header, the payload, the ordering key or the last error.")
        @Nullable String text;

        @Mixin CarriedOption carried = new CarriedOption();

        @Option(names = "--queues", description = "A part of the names of the queues.")
        @Nullable String queues;

        @Option(names = "--limit", description = "The greatest number of messages. Default: 20.")
        int limit = 20;

        @Override
        public void run() {
            if (text == null && carried.values().isEmpty()) {
                throw CommandFailure.wrongUse("give a TEXT, or --with");
            }
            terminal.table(
                    rest().list(
                                    "messages",
                                    Row.of(
                                            "filter",
                                            text,
                                            "with",
                                            carried.parameter(),
                                            "queues",
                                            queues,
                                            "payload",
                                            true),
                                    limit),
                    QueueMessageCommands.columns(new Table().texts("queue")));
        }
    }

    @Command(name = "remove", description = "Removes ready or delayed messages.")
    final class Remove implements Runnable {
        @Mixin Named named = new Named();
        @Mixin LossConfirmation confirmation = new LossConfirmation();

        @Override
        public void run() {
            confirmation.requireName(terminal, named.text() + " will be removed.", named.queue);
            change(
                    named,
                    "remove",
                    "removed",
                    "does not wait; it is unacknowledged, a dead letter for 'queue discard', or gone");
        }
    }

    @Command(name = "release", description = "Makes delayed messages ready now.")
    final class Release implements Runnable {
        @Mixin Named named = new Named();
        @Mixin Confirmation confirmation = new Confirmation();

        @Override
        public void run() {
            confirmation.require(terminal, named.text() + " will be ready now.");
            change(named, "release", "released", "is not delayed");
        }
    }

    @Command(name = "retry", description = "Tries all failed and postponed messages now.")
    final class Retry implements Runnable {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Mixin Confirmation confirmation = new Confirmation();

        @Override
        public void run() {
            confirmation.require(
                    terminal,
                    "The failed and postponed messages of " + queue + " will be tried now.");
            Row reply = rest().send("POST", path("queues", queue, "messages", "retry"), Row.of());
            terminal.result(
                    reply,
                    Formats.count((long) reply.number("retried"), "message") + " made ready.");
        }
    }

    @Command(name = "reject", description = "Makes failed or postponed messages dead letters now.")
    final class Reject implements Runnable {
        @Mixin Named named = new Named();
        @Mixin Confirmation confirmation = new Confirmation();

        @Override
        public void run() {
            confirmation.require(
                    terminal, named.text() + " will not be tried again until a redrive.");
            change(named, "reject", "rejected", "does not wait for another try");
        }
    }

    private void change(Named named, String verb, String done, String otherwise) {
        List<String> rest = new ArrayList<>(named.distinct());
        Row reply =
                rest().send(
                                "POST",
                                path("queues", named.queue, "messages", verb),
                                Row.of("messageIds", named.distinct()));
        terminal.result(reply, reply.texts(done).size() + " of " + rest.size() + " " + done + ".");
        rest.removeAll(reply.texts(done));
        if (!rest.isEmpty()) {
            throw CommandFailure.of(
                    ErrorCode.NOT_FOUND.id(),
                    (rest.size() > 1 ? "each of " : "")
                            + String.join(", ", rest)
                            + " "
                            + otherwise);
        }
    }

    @Command(
            name = "edit",
            description = "Changes a waiting message or a dead letter, which keeps its place.")
    final class Edit implements Runnable {
        @Parameters(index = "0", paramLabel = "QUEUE")
        String queue = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "PAYLOAD",
                description = PayloadSource.ARGUMENT)
        @Nullable String argument;

        @Option(names = "--id", required = true, description = "The message.")
        String id = "";

        @Mixin PayloadSource source = new PayloadSource();

        @Option(
                names = {"-H", "--header"},
                paramLabel = "NAME=VALUE",
                description = "Sets a header.")
        @Nullable Map<String, String> headers;

        @Option(names = "--remove-header", paramLabel = "NAME", description = "Removes a header.")
        @Nullable List<String> removed;

        @Mixin Confirmation confirmation = new Confirmation();

        @Override
        public void run() {
            Object payload = source.jsonIfGiven(terminal, argument).orElse(null);
            if (payload == null && headers == null && removed == null) {
                throw CommandFailure.wrongUse(
                        "give a payload, --file, --header or --remove-header");
            }
            confirmation.require(
                    terminal,
                    "Message "
                            + id
                            + " of "
                            + queue
                            + " will be overwritten, with you as its sender.");
            Row edited =
                    rest().send(
                                    "POST",
                                    path("queues", queue, "messages", "edit"),
                                    Row.of(
                                            "messageId",
                                            id,
                                            "payload",
                                            payload,
                                            "headers",
                                            headers,
                                            "removeHeaders",
                                            removed));
            terminal.result(edited, id + " is edited, and still " + edited.text("state") + ".");
        }
    }
}
