package io.mpreg.cli.command;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.client.ConnectionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code pub}, {@code sub} and {@code explain}. */
public final class TopicCommands extends BaseCommand {
    public TopicCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(new Pub(), new Sub(), new Explain());
    }

    @Command(name = "pub", description = "Publishes a message.")
    final class Pub implements Runnable {
        @Mixin MessageOptions message = new MessageOptions();

        @Override
        public void run() {
            message.forEach(terminal, this::publish);
        }

        private void publish(Payload payload, Headers headers) {
            Publication publication =
                    Publication.on(message.destination).payload(payload).headers(headers);
            publication = message.guarantee.map(publication::guarantee).orElse(publication);
            PublishReceipt receipt =
                    client().topics()
                            .publish(message.ttl.map(publication::timeToLive).orElse(publication));
            terminal.result(
                    Row.of(
                            "messageId",
                            receipt.messageId(),
                            "correlationId",
                            receipt.correlationId(),
                            "matched",
                            receipt.matched(),
                            "queues",
                            receipt.queues()),
                    receipt.messageId()
                            + " published to "
                            + Formats.count(receipt.matched(), "receiver"));
        }
    }

    @Command(name = "sub", description = "Prints the messages of patterns.")
    final class Sub implements Callable<Integer> {
        @Parameters(arity = "1..*", paramLabel = "PATTERN")
        String[] patterns = {};

        @Option(names = "--backlog", description = "Begins with the messages of this last period.")
        Duration backlog = Duration.ZERO;

        @Option(
                names = "--group",
                description = "Shares the messages with the members of this group.")
        @Nullable String group;

        @Mixin MessageStream stream = new MessageStream();

        @Override
        public Integer call() throws InterruptedException {
            stream.check(terminal);
            // A reader that falls behind gets an error in place of a silent gap.
            SubscriptionSpec spec =
                    SubscriptionSpec.of(patterns)
                            .backlog(backlog)
                            .selector(stream.selector.orElse(""))
                            .onSlow(SlowConsumerPolicy.DISCONNECT);
            Subscription subscription =
                    client().topics()
                            .<Payload>subscribe(
                                    group == null
                                            ? spec
                                            : spec.group(group, GroupChoice.ROUND_ROBIN),
                                    Payload.class,
                                    message -> stream.add(message, OptionalLong.empty(), () -> {}));
            terminal.note("Listening on " + String.join(", ", patterns));
            connector
                    .client()
                    .onState(
                            state -> {
                                if (state == ConnectionState.CONNECTING) {
                                    terminal.note(
                                            "The connection is lost; reconnecting. Messages may be missing.");
                                }
                            });
            stream.print(
                    terminal,
                    subscription.ended(),
                    terminal.isInteractive() ? Payloads::glimpse : Payloads::text);
            return 0;
        }
    }

    @Command(
            name = "explain",
            description = "Shows who would receive a message, and who would not.")
    final class Explain implements Runnable {
        @Parameters(paramLabel = "TOPIC")
        String topic = "";

        @Option(names = "--kind", description = "The kind of message, such as rpc or queue.")
        @Nullable String kind;

        @Option(names = "--guarantee", description = "The guarantee of a publication.")
        @Nullable Guarantee guarantee;

        @Override
        public void run() {
            Row explanation =
                    rest().get(
                                    RestClient.path("topics", topic, "receivers"),
                                    Row.of("kind", kind, "guarantee", guarantee));
            List<String> lines =
                    new ArrayList<>(
                            explanation.rows("receivers").isEmpty()
                                    ? List.of("Nobody receives " + topic + ".")
                                    : receivers(explanation.rows("receivers"), "why"));
            if (kind == null
                    && guarantee == null
                    && explanation.rows("receivers").stream()
                            .anyMatch(row -> row.text("system").equalsIgnoreCase("queue"))) {
                lines.add(
                        "A queue gets a publication only with a guarantee, unless its binding takes all; compare --guarantee FIRE_AND_FORGET.");
            }
            if (!explanation.rows("excluded").isEmpty()) {
                lines.addAll(List.of("", "Not reached:"));
                lines.addAll(receivers(explanation.rows("excluded"), "reason"));
            }
            terminal.result(explanation, lines);
        }
    }

    private List<String> receivers(List<Row> rows, String reason) {
        return new Table()
                .texts("system", "id", "node", "pattern", reason)
                .lines(rows, terminal.width());
    }
}
