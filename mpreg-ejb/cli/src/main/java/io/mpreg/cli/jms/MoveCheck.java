package io.mpreg.cli.jms;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.command.BaseCommand;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.declaration.Bean;
import io.mpreg.cli.jms.declaration.Declarations;
import io.mpreg.cli.jms.declaration.JndiName;
import io.mpreg.cli.jms.declaration.ResourceKind;
import io.mpreg.cli.jms.wiring.Findings;
import io.mpreg.cli.jms.wiring.Resource;
import io.mpreg.cli.jms.wiring.Wiring;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.wire.name.NameGrammar;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Compares an application's destinations with the node's counts. A consumer alone proves no move:
 * the producers may still use the old broker.
 */
@Command(
        name = "check",
        description =
                "Checks that an application's beans listen and its sends arrive. Exit code 4: some destinations have had no message yet.")
final class MoveCheck extends BaseCommand implements Callable<Integer> {
    private static final int UNPROVEN = 4;
    private static final int MAX_QUEUES = 1_000_000;
    private static final String ARRIVES = "sends arrive";
    private static final String DEAF = "its bean does not listen";

    @Mixin NameOptions options = new NameOptions();

    MoveCheck(Connector connector) {
        super(connector);
    }

    @Override
    public Integer call() {
        Application application = Application.read(options.archive);
        Wiring wiring =
                Wiring.of(
                        application,
                        Declarations.of(application, options.server),
                        options.choices(),
                        new Findings());
        Map<JndiName, Resource> names = wiring.resources();
        List<Resource> heard =
                wiring.listeners().stream()
                        .flatMap(bean -> Stream.ofNullable(names.get(bean.destination())))
                        .toList();
        List<Resource> destinations =
                names.values().stream()
                        .filter(one -> one.kind() != ResourceKind.FACTORY)
                        .distinct()
                        .toList();
        if (destinations.isEmpty()) {
            throw CommandFailure.wrongUse(
                    "the application declares no destination; name those of its code with --queue or --topic");
        }
        List<Row> queues = rest().list("queues", Row.of(), MAX_QUEUES).rows("items");
        List<Resource> deaf = notRunning(wiring);
        List<Row> rows =
                destinations.stream()
                        .map(one -> describe(one, heard.contains(one), deaf.contains(one), queues))
                        .toList();
        terminal.result(
                Row.of("items", rows.stream().map(Row::fields).toList()),
                new Table()
                        .texts("type", "name")
                        .numbers("consumers", "sent")
                        .texts("verdict")
                        .lines(rows, Integer.MAX_VALUE));
        List<String> verdicts = rows.stream().map(row -> row.text("verdict")).toList();
        if (verdicts.contains(DEAF) || !verdicts.contains(ARRIVES)) {
            throw CommandFailure.of(
                    ErrorCode.NOT_FOUND.id(),
                    verdicts.contains(DEAF)
                            ? "a bean does not listen; install the file of jms configure, and see mpreg receiver ls"
                            : "no message has arrived. Let the application send one; if it has, its connection factory is still the old broker's");
        }
        return verdicts.stream().allMatch(ARRIVES::equals) ? 0 : UNPROVEN;
    }

    /**
     * Returns the destinations of the beans that no server reports, whatever other consumers they
     * have.
     */
    private List<Resource> notRunning(Wiring wiring) {
        if (wiring.listeners().isEmpty()) {
            return List.of();
        }
        List<String> running =
                rest().list("receivers", Row.of(), MAX_QUEUES).rows("items").stream()
                        .filter(one -> !List.of("WAITING", "ENDED").contains(one.text("state")))
                        .map(one -> one.text("receiver"))
                        .toList();
        return wiring.listeners().stream()
                .filter(
                        one ->
                                !running.contains(
                                        one.bean().get(Bean.Fact.CLASS) + ".onMessage(Message)"))
                .flatMap(one -> Stream.ofNullable(wiring.resources().get(one.destination())))
                .toList();
    }

    private Row describe(Resource destination, boolean hasBean, boolean deaf, List<Row> queues) {
        List<String> names =
                destination.kind() == ResourceKind.TOPIC
                        ? subscriptions(destination.name())
                        : List.of(NameGrammar.escape(destination.name()));
        List<Row> own =
                queues.stream().filter(queue -> names.contains(queue.text("queue"))).toList();
        long consumers = own.stream().mapToLong(queue -> (long) queue.number("consumers")).sum();
        long sent = own.stream().mapToLong(queue -> (long) queue.number("sent")).max().orElse(0);
        return Row.of(
                "type",
                destination.kind().word(),
                "name",
                destination.name(),
                "consumers",
                consumers,
                "sent",
                sent,
                "verdict",
                deaf || (hasBean && consumers == 0) ? DEAF : sent > 0 ? ARRIVES : "no message yet");
    }

    private List<String> subscriptions(String pattern) {
        // A wildcard stands for a topic that its subscribers get.
        String topic = NameGrammar.escape(pattern.replaceAll("[*#]", "any"));
        Row route =
                rest().get(
                                RestClient.path("topics", topic, "receivers"),
                                Row.of("guarantee", "AT_LEAST_ONCE"));
        return route.rows("receivers").stream().map(receiver -> receiver.text("id")).toList();
    }
}
