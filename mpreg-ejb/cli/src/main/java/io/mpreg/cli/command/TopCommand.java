package io.mpreg.cli.command;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code top}. */
@Command(
        name = "top",
        description =
                "Shows rates, alerts, nodes and the fullest queues as they change, or the busiest clients or topics.")
public final class TopCommand extends BaseCommand implements Callable<Integer> {
    private static final int PIPED_ROWS = 100;
    private static final String CLEAR_SCREEN = "\033[H\033[J";

    @Option(names = "--interval", description = "The time between two pictures. Default: 2s.")
    Duration interval = Duration.ofSeconds(2);

    @Option(
            names = {"-n", "--count"},
            description = "Ends after this many pictures. Default: 1 in a pipe.")
    long count;

    @Option(
            names = "--sort",
            paramLabel = "FIELD",
            description =
                    "The order. Default: -ready for the queues; with --by, the busiest first.")
    String sort = "";

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            description = "Shows the traffic by client, application, user or topic.")
    @Nullable TrafficView by;

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            description = "With --by, shows only the rows with this text.")
    String filter = "";

    public TopCommand(Connector connector) {
        super(connector);
        count = terminal.isInteractive() ? Long.MAX_VALUE : 1;
    }

    @Override
    public Integer call() throws InterruptedException {
        long pause = positive("--interval", interval.toMillis());
        positive("--count", count);
        if (by == null && !filter.isEmpty()) {
            throw CommandFailure.wrongUse("--filter needs --by");
        }
        draw();
        for (long drawn = 1; drawn < count && !terminal.isClosed(); drawn++) {
            Thread.sleep(pause);
            try {
                draw();
            } catch (CommandFailure e) {
                if (!terminal.isInteractive()) {
                    throw e;
                }
                terminal.report(e);
            }
        }
        return 0;
    }

    private void draw() {
        if (by == null) {
            drawOverview();
        } else {
            int rows =
                    terminal.isInteractive()
                            ? Math.max(1, terminal.height() - TrafficView.OTHER_LINES)
                            : PIPED_ROWS;
            Row page = rest().list(by.path(), Row.of("sort", sort, "filter", filter), rows);
            show(page, by.lines(page, terminal.width()));
        }
    }

    private void drawOverview() {
        Row overview = rest().get("overview");
        Row alerts = rest().list("alerts", Row.of("sort", "severity"), 3);
        Row nodes = rest().list("nodes", Row.of(), 10);
        Row queues = rest().list("queues", Row.of("sort", sort.isEmpty() ? "-ready" : sort), 20);
        long active = (long) alerts.number("total");
        List<String> lines = new ArrayList<>();
        lines.add(
                "cluster "
                        + overview.text("cluster")
                        + "  "
                        + Formats.time(Instant.now())
                        + "  "
                        + (active == 0 ? "no alerts" : Formats.count(active, "alert")));
        alerts.rows("items")
                .forEach(alert -> lines.add(alert.text("severity") + " " + alert.text("message")));
        QueueCommands.leaderless(queues).ifPresent(lines::add);
        lines.addAll(rates(overview.row("rates")));
        lines.addAll(ListCommand.NODES.lines(nodes.rows("items"), terminal.width()));
        lines.add("");
        lines.addAll(QueueCommands.QUEUES.lines(queues.rows("items"), terminal.width()));
        show(
                overview.with("alerts", alerts.fields())
                        .with("nodes", nodes.fields())
                        .with("queues", queues.fields()),
                lines.stream().limit(terminal.height() - 1L).toList());
    }

    private void show(Row json, List<String> lines) {
        if (terminal.isInteractive() && !terminal.isJson()) {
            terminal.out().print(CLEAR_SCREEN);
        }
        terminal.result(
                json, lines.stream().map(line -> Table.cut(line, terminal.width())).toList());
    }

    private static List<String> rates(Row rates) {
        BinaryOperator<String> rate =
                (field, label) ->
                        String.format("%8s/s %-12s", Formats.number(rates.number(field)), label);
        return Stream.of(
                        "",
                        "topics"
                                + rate.apply("published", "published")
                                + rate.apply("delivered", "delivered")
                                + rate.apply("dropped", "dropped"),
                        "queues"
                                + rate.apply("sent", "sent")
                                + rate.apply("acknowledged", "acknowledged"),
                        "calls "
                                + rate.apply("calls", "finished")
                                + rate.apply("failedCalls", "failed"),
                        "cache " + rate.apply("hits", "hits") + rate.apply("misses", "misses"),
                        "")
                .map(String::stripTrailing)
                .toList();
    }
}
