package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code outbox}. */
@Command(name = "outbox", description = "The outboxes of applications.")
public final class OutboxCommands extends BaseCommand {

    public OutboxCommands(Connector connector) {
        super(connector);
    }

    @Command(aliases = "list", description = "Lists the waiting and refused rows by application.")
    void ls(@Mixin ListOptions options) {
        Row page = options.list(rest(), "outboxes", Row.of());
        terminal.table(
                page,
                new Table()
                        .texts("application")
                        .numbers("waiting")
                        .number("OLDEST", "oldestMs", Formats::duration)
                        .numbers("refused")
                        .texts("problem"));
        List<Row> refused =
                page.rows("items").stream().flatMap(row -> refusals(row).stream()).toList();
        if (!terminal.isJson() && !refused.isEmpty()) {
            terminal.out().println();
            terminal.result(
                    page,
                    new Table()
                            .texts("application", "id", "destination", "refusal")
                            .lines(refused, terminal.width()));
        }
    }

    private static List<Row> refusals(Row outbox) {
        return outbox.rows("refusals").stream()
                .map(row -> row.with("application", outbox.text("application")))
                .toList();
    }

    @Command(description = "Sends the refused rows of an application again.")
    void retry(
            @Parameters(paramLabel = "APPLICATION") String application,
            @Option(names = "--id", paramLabel = "ID", description = "A row. Default: all.")
                    @Nullable List<String> ids) {
        Row body = ids == null ? Row.of() : Row.of("ids", ids);
        Row result = rest().send("POST", path("outboxes", application, "retry"), body);
        terminal.result(
                result,
                application + " sends them within 10 s; mpreg outbox ls shows the outcome.");
        if (!result.texts("unanswered").isEmpty()) {
            terminal.note("No answer from " + String.join(", ", result.texts("unanswered")) + ".");
        }
    }
}
