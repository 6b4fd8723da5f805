package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;
import static io.mpreg.cli.terminal.Formats.count;
import static java.util.Objects.requireNonNull;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.PositionText;
import io.mpreg.cli.terminal.Row;
import io.mpreg.wire.queue.StreamForms;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code queue redeliver}, which walks through a stream page by page. */
@Command(
        name = "redeliver",
        description =
                "Gives a group of a stream its messages from a position on again. Its inbox skips those that it has.")
final class RangeRedelivery extends BaseCommand implements Runnable {

    static final String REPEATED_SENDS =
            "In edition 0.6, a receiver's inbox skips a send that equals the first.";

    static final String FORGOTTEN_ORDERS =
            " Work whose order is forgotten too is done all the same; --only leaves it out.";

    @Mixin StreamCommands.Group group = new StreamCommands.Group();

    @Option(
            names = "--from",
            required = true,
            paramLabel = "POSITION",
            description = PositionText.FORMS + ".")
    StreamPosition from = StreamPosition.FIRST;

    @Option(names = "--only", paramLabel = "FILE", description = MessageChoice.DESCRIPTION)
    @Nullable Path only;

    @Mixin LossConfirmation confirmation = new LossConfirmation();

    private @Nullable MessageChoice choice;

    /** The offset behind the stream's last message when the command has begun. */
    private long end;

    /** The messages that the node has listed, whether the file names them or not. */
    private long listed;

    RangeRedelivery(Connector connector) {
        super(connector);
    }

    @Override
    public void run() {
        choice = only == null ? null : MessageChoice.read(terminal, only);
        end = (long) rest().get(path("queues", group.queue)).number("nextOffset");
        long planned = walk(false);
        if (planned == 0) {
            throw nothingFound();
        }
        if (only != null) {
            terminal.note(
                    "The file names %d of the %s.".formatted(planned, count(listed, "message")));
        }
        confirmation.require(
                terminal,
                "This redelivers %s to %s. They come after the later messages of their keys. The inbox skips those that it has, unless they are older than its retention or than a seek. The others write their rows and send again. %s%s"
                        .formatted(
                                count(planned, "message"),
                                group.title(),
                                REPEATED_SENDS,
                                only == null ? FORGOTTEN_ORDERS : ""));
        long done = walk(true);
        terminal.result(
                Row.of("redelivered", done),
                "Redelivered %s to %s.".formatted(count(done, "message"), group.title()));
    }

    /* A mistake must not look like a finished repair. */
    private CommandFailure nothingFound() {
        return CommandFailure.of(
                ErrorCode.NOT_FOUND.id(),
                listed == 0
                        ? "%s has settled no message from %s on; choose an earlier position"
                                .formatted(group.title(), from)
                        : "the file names none of the %s from %s on; give it one id or ordering key on each line"
                                .formatted(count(listed, "message"), from));
    }

    /** Returns the number of the chosen messages. */
    private long walk(boolean redelivers) {
        long messages = 0;
        StreamPosition position = from;
        while (true) {
            Row page;
            try {
                page = page(position, redelivers);
            } catch (CommandFailure failure) {
                if (redelivers && messages > 0) {
                    terminal.note(
                            "It has redelivered %s; go on with --from %d."
                                    .formatted(count(messages, "message"), position.value()));
                }
                throw failure;
            }
            messages += chosen(page).size();
            listed += page.rows("messages").size();
            StreamPosition next = StreamPosition.offset((long) page.number("next"));
            if (next.value() >= end || next.equals(position)) {
                return messages;
            }
            position = next;
        }
    }

    private Row page(StreamPosition position, boolean redelivers) {
        Row request =
                group.body()
                        .with("from", requireNonNull(StreamForms.POSITION.json(position)))
                        .with("before", end);
        if (redelivers && choice == null) {
            return send(request);
        }
        Row plan = send(request.with("dryRun", true));
        return redelivers && !chosen(plan).isEmpty()
                ? send(request.with("before", (long) plan.number("next")).with("ids", chosen(plan)))
                : plan;
    }

    private Row send(Row request) {
        return rest().send("POST", path("queues", group.queue, "groups", "redeliver"), request);
    }

    private List<String> chosen(Row page) {
        List<Row> messages = page.rows("messages");
        return choice == null
                ? messages.stream().map(one -> one.text("id")).toList()
                : choice.idsAmong(messages);
    }
}
