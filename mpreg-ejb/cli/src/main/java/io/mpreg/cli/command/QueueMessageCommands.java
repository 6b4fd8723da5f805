package io.mpreg.cli.command;

import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.declaration.DurableReceiver;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.PositionText;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code queue} that send, browse and consume messages. */
public final class QueueMessageCommands extends BaseCommand {
    public QueueMessageCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(new Send(), new Browse(), new Consume());
    }

    /** Adds the columns of a message in any state to a table. */
    public static Table columns(Table table) {
        return table.text("message", row -> row.text("messageId"))
                .texts("state")
                .time("sent", "sentAt")
                .numbers("attempts")
                .text("key", row -> row.text("orderingKey"))
                .time("due", "dueAt")
                .texts("topic")
                .text("error", row -> row.text(row.text("cause").isEmpty() ? "lastError" : "cause"))
                .text("payload", Payloads::textOf);
    }

    @Command(name = "send", description = "Sends a message.")
    final class Send implements Runnable {
        @Mixin MessageOptions options = new MessageOptions();

        @Option(names = "--delay", description = "The time before it is ready.")
        Duration delay = Duration.ZERO;

        @Option(names = "--ordering-key", description = "Messages with one key stay in order.")
        Optional<String> key = Optional.empty();

        @Option(
                names = "--window",
                paramLabel = "N",
                description =
                        "The most messages under way at once. Default: 1, so that none follows a refused one.")
        int window = 1;

        @Override
        public void run() {
            options.forEach(terminal, window, this::send);
        }

        private Runnable send(Payload payload, Headers headers) {
            String queue = options.destination;
            QueueMessage message = QueueMessage.of(payload).headers(headers).delay(delay);
            message = options.guarantee.map(message::guarantee).orElse(message);
            message = options.ttl.map(message::timeToLive).orElse(message);
            message = key.map(message::orderingKey).orElse(message);
            CompletableFuture<SendReceipt> sent =
                    client().queues().sendAsync(queue, message).toCompletableFuture();
            return () -> print(queue, Futures.join(sent));
        }

        private void print(String queue, SendReceipt receipt) {
            Long offset = receipt.offset().isPresent() ? receipt.offset().getAsLong() : null;
            terminal.result(
                    Row.of(
                            "messageId",
                            receipt.messageId(),
                            "correlationId",
                            receipt.correlationId(),
                            "duplicate",
                            receipt.duplicate(),
                            "durability",
                            receipt.durability(),
                            "offset",
                            offset),
                    receipt.messageId()
                            + (receipt.duplicate() ? " is already in " : " sent to ")
                            + queue
                            + (offset == null ? "" : " at offset " + offset));
        }
    }

    @Command(name = "browse", description = "Lists messages without consuming them.")
    final class Browse implements Runnable {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Option(names = "--dead", description = "Dead letters in place of waiting messages.")
        boolean dead;

        @Option(names = "--state", description = "Only ready, delayed, unacked or dead messages.")
        @Nullable String state;

        @Option(
                names = "--filter",
                description =
                        "A part of the message, its ordering key or its last error; with --dead, of its cause.")
        @Nullable String filter;

        @Option(
                names = "--selector",
                description = "A condition on the headers of waiting messages.")
        @Nullable String selector;

        @Mixin CarriedOption carried = new CarriedOption();

        @Option(
                names = "--due",
                description = "Leaves out the waiting messages that are not due yet.")
        boolean due;

        @Option(names = "--limit", description = "The greatest number of messages. Default: 20.")
        int limit = 20;

        @Override
        public void run() {
            if (state != null && (dead || due)) {
                throw CommandFailure.wrongUse("--state takes neither --dead nor --due");
            }
            if (dead && (selector != null || due)) {
                throw MpregRequestException.field(
                        due ? "--due" : "--selector",
                        "it is for waiting messages; with --dead, use --filter");
            }
            Table table =
                    state != null
                            ? columns(new Table())
                            : new Table()
                                    .text("message", row -> row.text("messageId"))
                                    .time("sent", "sentAt")
                                    .numbers("attempts")
                                    .texts(dead ? "cause" : "topic")
                                    .text("payload", Payloads::textOf);
            terminal.table(
                    rest().list(
                                    RestClient.path(
                                            "queues", queue, dead ? "dead-letters" : "messages"),
                                    Row.of(
                                            "state",
                                            state,
                                            "filter",
                                            filter,
                                            "with",
                                            carried.parameter(),
                                            "selector",
                                            selector,
                                            "delayed",
                                            due ? Boolean.FALSE : null,
                                            "payload",
                                            true),
                                    limit),
                    table);
        }
    }

    @Command(
            name = "consume",
            description = "Prints messages, and acknowledges each once it is written.")
    final class Consume implements Callable<Integer> {
        @Parameters(paramLabel = "QUEUE")
        String queue = "";

        @Option(names = "--group", description = "The consumer group. Default: the default group.")
        Optional<String> group = Optional.empty();

        @Option(
                names = "--from",
                paramLabel = "POSITION",
                description = "Where a new group of a stream begins: " + PositionText.FORMS + ".")
        Optional<StreamPosition> from = Optional.empty();

        @Option(names = "--declare", description = "Declares the group, so that it never expires.")
        boolean declare;

        @Mixin MessageStream stream = new MessageStream();

        @Override
        public Integer call() throws InterruptedException {
            stream.check(terminal);
            group.ifPresent(StreamCommands::checkGroup);
            ConsumerSpec spec = ConsumerSpec.of(queue).prefetch(1).autoAck(false);
            spec = group.map(spec::group).orElse(spec);
            spec = from.map(spec::from).orElse(spec);
            spec = stream.selector.map(spec::selector).orElse(spec);
            if (declare) {
                client().declarations().declare(DurableReceiver.group(queue, group.orElse("")));
            }
            try (Consumer consumer =
                    client().queues().<Payload>consume(spec, Payload.class, this::take)) {
                consumer.start()
                        .filter(StreamStart::adjusted)
                        .ifPresent(start -> terminal.note(StreamCommands.adjusted(start.offset())));
                if (consumer.truncated()) {
                    terminal.note(
                            "The group may have missed messages, because it had expired or was a full orphan; --declare keeps it.");
                }
                stream.print(terminal, consumer.ended(), Payloads::text);
            }
            return 0;
        }

        private void take(Delivery<Payload> delivery) throws InterruptedException {
            if (delivery.missed() > 0) {
                terminal.note(
                        "The group has missed "
                                + Formats.count(delivery.missed(), "message")
                                + ".");
            }
            stream.add(
                    message(delivery),
                    delivery.offset(),
                    () -> delivery.ack().toCompletableFuture().join());
        }
    }

    private static Message<Payload> message(Delivery<Payload> delivery) {
        return new Message<>(
                delivery.messageId(),
                delivery.topic().orElse(delivery.queue()),
                delivery.payload(),
                delivery.payload(),
                delivery.headers(),
                delivery.timestamp(),
                false);
    }
}
