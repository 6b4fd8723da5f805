package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code queue} for dead letters; {@code move} also takes waiting messages. */
public final class DeadLetterCommands extends BaseCommand {
    private static final long POLL_MS = 250;

    /** The dead letters that an action takes, and its pace. */
    static final class Selection {
        @Parameters(index = "0", paramLabel = "QUEUE")
        String queue = "";

        @Option(names = "--cause", description = "Only those whose cause has this text.")
        @Nullable String cause;

        @Option(names = "--id", description = "Only this message; may be repeated.")
        @Nullable List<String> ids;

        @Mixin CarriedOption carried = new CarriedOption();

        @Option(names = "--per-second", paramLabel = "N", description = "The greatest rate.")
        @Nullable Double perSecond;

        Row body() {
            if (cause != null && cause.isBlank()) {
                throw CommandFailure.wrongUse(
                        "--cause is empty; leave it out to take all dead letters");
            }
            Map<String, String> headers = carried.headers();
            return Row.of(
                    "filter",
                    Row.of(
                                    "reason",
                                    cause,
                                    "messageIds",
                                    ids,
                                    "headers",
                                    headers.isEmpty() ? null : headers)
                            .fields(),
                    "perSecond",
                    perSecond);
        }
    }

    public DeadLetterCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(new Dead(), new Stack(), new Redrive(), new Move(), new Discard());
    }

    @Command(name = "dead", description = "Counts dead letters by cause.")
    final class Dead implements Runnable {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Option(
                names = "--patterns",
                description = "Joins the causes that differ only in numbers and ids.")
        boolean patterns;

        @Mixin ListOptions options = new ListOptions();

        @Override
        public void run() {
            terminal.table(
                    rest().list(
                                    path("queues", queue, "dead-letters", "causes"),
                                    patterns
                                            ? options.query().with("patterns", true)
                                            : options.query(),
                                    options.limit),
                    new Table()
                            .numbers("messages")
                            .time("first", "firstAt")
                            .time("last", "lastAt")
                            .texts("cause"));
        }
    }

    @Command(name = "stack", description = "Shows the exception of a dead letter.")
    final class Stack implements Runnable {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Option(names = "--id", required = true, description = "The dead letter.")
        String id = "";

        @Override
        public void run() {
            if (id.isBlank()) {
                throw CommandFailure.wrongUse("--id is empty; 'queue browse --dead' lists the ids");
            }
            List<Row> letters =
                    rest().list(
                                    path("queues", queue, "dead-letters"),
                                    Row.of("messageId", id),
                                    Long.SIZE)
                            .rows("items");
            if (letters.isEmpty()) {
                throw CommandFailure.of(
                        ErrorCode.NOT_FOUND.id(),
                        queue + " has no dead letter " + id + "; 'queue browse --dead' lists them");
            }
            for (Row letter : letters) {
                String type = letter.text("exception");
                String head =
                        (type.isEmpty() ? "No exception" : type) + ": " + letter.text("cause");
                terminal.result(
                        letter,
                        Stream.concat(
                                        Stream.of(head),
                                        letter.text("stack")
                                                .lines()
                                                .dropWhile(type::equals)
                                                .map(line -> line.replace("\t", "    ")))
                                .toList());
            }
        }
    }

    @Command(name = "redrive", description = "Makes dead letters ready again.")
    final class Redrive implements Callable<Integer> {
        @Mixin Selection selection = new Selection();

        @Mixin Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws InterruptedException {
            run(
                    "redrive",
                    selection.queue,
                    selection.body(),
                    messages ->
                            confirmation.require(terminal, messages + " will go back to ready."));
            return 0;
        }
    }

    @Command(
            name = "move",
            description = "Moves dead letters, or waiting messages, to another queue.")
    final class Move implements Callable<Integer> {
        @Mixin Selection selection = new Selection();

        @Option(names = "--to", required = true, description = "The target queue.")
        String target = "";

        @Option(
                names = "--state",
                description = "Moves the ready or the delayed messages. Default: dead.")
        String state = "dead";

        @Mixin Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws InterruptedException {
            boolean dead = state.equalsIgnoreCase("dead");
            if (!dead && selection.cause != null) {
                throw CommandFailure.wrongUse("--cause is for dead letters");
            }
            Row body = selection.body().with("target", target);
            run(
                    "move",
                    selection.queue,
                    dead ? body : body.with("state", state),
                    messages ->
                            confirmation.require(
                                    terminal, messages + " will go to " + target + "."));
            return 0;
        }
    }

    @Command(name = "discard", description = "Discards dead letters.")
    final class Discard implements Callable<Integer> {
        @Mixin Selection selection = new Selection();

        @Mixin LossConfirmation confirmation = new LossConfirmation();

        @Override
        public Integer call() throws InterruptedException {
            run(
                    "discard",
                    selection.queue,
                    selection.body(),
                    messages ->
                            confirmation.requireName(
                                    terminal, messages + " will be discarded.", selection.queue));
            return 0;
        }
    }

    private void run(String action, String queue, Row body, Consumer<String> confirm)
            throws InterruptedException {
        boolean dead = body.text("state").isEmpty();
        String path = path("queues", queue, dead ? "dead-letters" : "messages", action);
        Row counted = rest().send("POST", path, body.with("dryRun", true));
        if (counted.number("total") == 0) {
            terminal.result(
                    counted,
                    "No "
                            + (dead ? "dead letter" : body.text("state") + " message")
                            + " of "
                            + queue
                            + " matches."
                            + (action.equals("discard")
                                            && !body.row("filter").text("messageIds").isEmpty()
                                    ? " 'queue remove' takes waiting messages."
                                    : ""));
            return;
        }
        confirm.accept(Formats.count((long) counted.number("total"), "message") + " of " + queue);
        Row task = finished(rest().send("POST", path, body));
        terminal.result(task, task.text("done") + " of " + task.text("total") + " done.");
        if (task.text("state").equals("FAILED")) {
            throw CommandFailure.of(
                    task.row("error").text("code"), task.row("error").text("detail"));
        }
        if (task.text("state").equals("CANCELLED")) {
            throw CommandFailure.of(
                    ErrorCode.CANCELLED.id(),
                    "somebody stopped the task; the rest "
                            + (dead ? "are still dead letters" : "still wait"));
        }
        if (!dead && task.number("done") < task.number("total")) {
            terminal.note(
                    "The others were consumed meanwhile, are a BROADCAST or QUORUM, or are in flight or dead for another group.");
        }
    }

    private Row finished(Row started) throws InterruptedException {
        for (Row task = started; ; task = rest().get(path("tasks", task.text("task")))) {
            boolean last = !task.text("state").equals("RUNNING");
            terminal.progress((long) task.number("done"), (long) task.number("total"), last);
            if (last) {
                return task;
            }
            Thread.sleep(POLL_MS);
        }
    }
}
