package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;
import static io.mpreg.cli.terminal.Formats.count;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code outbox} for the commits that a database has forgotten. */
public final class ForgottenCommands extends BaseCommand {

    private static final String PATH = "forgotten-commits";

    private static final Table WORK =
            new Table()
                    .texts("kind", "id", "source")
                    .text("GROUP OR STEP", one -> one.text("group") + one.text("step"))
                    .text("KEY", one -> one.text("orderingKey"))
                    .time("COMMITTED", "committedAt")
                    .text(
                            "REDELIVERED",
                            one -> one.text("redelivered").equals("true") ? "yes" : "");

    public ForgottenCommands(Connector connector) {
        super(connector);
    }

    /** Returns the commands. */
    public List<Object> all() {
        return List.of(new Forgotten(), new Redeliver(), new Dismiss());
    }

    @Command(
            name = "forgotten",
            description =
                    "Lists the databases that have forgotten commits, or the messages and steps of one.")
    final class Forgotten implements Runnable {
        @Parameters(paramLabel = "APPLICATION", arity = "0..1")
        @Nullable String application;

        @Mixin ListOptions options = new ListOptions();

        @Override
        public void run() {
            if (application == null) {
                summaries();
            } else {
                work(application);
            }
        }

        private void summaries() {
            Row page = options.list(rest(), PATH, Row.of());
            terminal.table(
                    page,
                    new Table()
                            .texts("application")
                            .time("FROM", "from")
                            .time("UNTIL", "until")
                            .numbers("messages", "steps", "redelivered")
                            .text("UNNAMED", one -> hasUnnamed(one) ? "maybe" : "none"));
            if (!terminal.isJson() && !page.rows("items").isEmpty()) {
                terminal.note("mpreg outbox forgotten APPLICATION names the messages and steps.");
            }
        }

        private void work(String name) {
            Row page = options.list(rest(), path(PATH, name), Row.of());
            terminal.table(page, WORK);
            if (terminal.isJson()) {
                return;
            }
            List<Row> sent =
                    page.rows("items").stream().flatMap(one -> sends(one).stream()).toList();
            if (!sent.isEmpty()) {
                terminal.out().println();
                terminal.result(
                        page,
                        new Table()
                                .text("WORK", one -> one.text("by"))
                                .text("MAY HAVE SENT", one -> one.text("id"))
                                .texts("destination")
                                .lines(sent, terminal.width()));
                terminal.note(
                        "A send that was still in the outbox is forgotten too. The others have left.");
            }
            if (!page.rows("items").isEmpty()) {
                terminal.note(
                        "Some of this work may have been done again since, so look at its rows before you repeat it by hand.");
            }
            Row summary = summary(name);
            if (hasUnnamed(summary)) {
                terminal.note(
                        "Further commits "
                                + span(summary)
                                + " may be forgotten, such as those that only sent. Their messages may have left all the same.");
            }
        }
    }

    private static List<Row> sends(Row work) {
        return work.rows("sent").stream().map(one -> one.with("by", work.text("id"))).toList();
    }

    private static boolean hasUnnamed(Row summary) {
        return summary.text("unnamed").equals("true");
    }

    private static String span(Row summary) {
        return (summary.text("from").isEmpty()
                        ? "before "
                        : "between " + summary.text("from") + " and ")
                + summary.text("until");
    }

    private Row summary(String application) {
        // This fails if the application has no such commits.
        rest().get(path(PATH, application), Row.of("limit", 1));
        return rest().list(PATH, Row.of(), Integer.MAX_VALUE).rows("items").stream()
                .filter(one -> one.text("application").equals(application))
                .findFirst()
                .orElseGet(Row::of);
    }

    @Command(
            name = "redeliver",
            description = "Gives the groups of streams the messages of forgotten commits again.")
    final class Redeliver implements Runnable {
        @Parameters(paramLabel = "APPLICATION")
        String application = "";

        @Option(names = "--queue", paramLabel = "STREAM", description = "Only this stream.")
        @Nullable String queue;

        @Option(names = "--group", description = "Only this consumer group.")
        @Nullable String group;

        @Option(names = "--only", paramLabel = "FILE", description = MessageChoice.DESCRIPTION)
        @Nullable Path only;

        @Mixin LossConfirmation confirmation = new LossConfirmation();

        @Override
        public void run() {
            String path = path(PATH, application, "redeliver");
            List<String> ids = only == null ? null : idsIn(only);
            Row choice = Row.of("queue", queue, "group", group, "ids", ids);
            Row plan = rest().send("POST", path, choice.with("dryRun", true));
            if (plan.rows("groups").isEmpty()) {
                requireListedNames();
                terminal.result(
                        plan,
                        "No such message of a stream is left to redeliver. Other messages and steps need a repair by hand.");
                return;
            }
            confirmation.require(terminal, effect(plan.rows("groups")));
            Row done = rest().send("POST", path, choice);
            terminal.result(
                    done,
                    new Table()
                            .texts("queue", "group")
                            .numbers("redelivered", "gone", "moved")
                            .lines(done.rows("groups"), terminal.width()));
            terminal.note(
                    "Each writes its rows once, but sends again; mpreg outbox forgotten APPLICATION lists the first sends. "
                            + RangeRedelivery.REPEATED_SENDS);
            if (sum(done.rows("groups"), "gone") + sum(done.rows("groups"), "moved") > 0) {
                terminal.note(
                        "Some are left: GONE ones were not found in their stream, and the group of MOVED ones has had a seek or a purge since.");
            }
        }

        private List<Row> ofStreams() {
            return rest()
                    .list(path(PATH, application), Row.of(), Integer.MAX_VALUE)
                    .rows("items")
                    .stream()
                    .filter(one -> one.text("kind").equals("STREAM"))
                    .toList();
        }

        private List<String> idsIn(Path file) {
            MessageChoice choice = MessageChoice.read(terminal, file);
            List<Row> named = ofStreams();
            List<String> ids = choice.idsAmong(named);
            terminal.note(
                    "The file names %d of the %s of streams."
                            .formatted(ids.size(), count(named.size(), "forgotten message")));
            return ids;
        }

        /* A mistyped name must not look like a finished repair. */
        private void requireListedNames() {
            if ((queue != null || group != null)
                    && ofStreams().stream().noneMatch(this::hasNames)) {
                throw CommandFailure.of(
                        ErrorCode.NOT_FOUND.id(),
                        "the list has no message of such a stream and group; see 'mpreg outbox forgotten "
                                + application
                                + "'");
            }
        }

        private boolean hasNames(Row message) {
            return (queue == null || queue.equals(message.text("source")))
                    && (group == null || group.equals(message.text("group")));
        }

        private String effect(List<Row> groups) {
            return "This redelivers "
                    + groups.stream()
                            .map(
                                    one ->
                                            "%s of stream '%s' to %s"
                                                    .formatted(
                                                            count(
                                                                    (long) one.number("messages"),
                                                                    "message"),
                                                            one.text("queue"),
                                                            one.text("group").isEmpty()
                                                                    ? "its default group"
                                                                    : "group '"
                                                                            + one.text("group")
                                                                            + "'"))
                            .collect(Collectors.joining(", "))
                    + ". They come after the later messages of their keys. Each writes its rows once, but sends again: their forgotten transactions had "
                    + count(sum(groups, "sends"), "send")
                    + ", which may have left. "
                    + RangeRedelivery.REPEATED_SENDS
                    + (only == null ? RangeRedelivery.FORGOTTEN_ORDERS : "");
        }
    }

    private static long sum(List<Row> rows, String field) {
        return rows.stream().mapToLong(one -> (long) one.number(field)).sum();
    }

    @Command(
            name = "dismiss",
            description = "Deletes the list of forgotten commits, and ends its alert.")
    final class Dismiss implements Runnable {
        @Parameters(paramLabel = "APPLICATION")
        String application = "";

        @Mixin LossConfirmation confirmation = new LossConfirmation();

        @Override
        public void run() {
            Row known = summary(application);
            long open = (long) (known.number("messages") - known.number("redelivered"));
            confirmation.require(
                    terminal,
                    "This deletes the list of the commits that the database of '%s' has forgotten %s. It has %s and %s that MPREG has not repeated."
                            .formatted(
                                    application,
                                    span(known),
                                    count(open, "message"),
                                    count((long) known.number("steps"), "step")));
            Row seen = Row.of("reports", (long) known.number("reports"));
            terminal.result(
                    rest().send(
                                    "DELETE",
                                    RestClient.withQuery(path(PATH, application), seen),
                                    Row.of()),
                    "Dismissed the forgotten commits of " + application + ".");
        }
    }
}
