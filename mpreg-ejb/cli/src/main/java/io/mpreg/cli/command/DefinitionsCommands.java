package io.mpreg.cli.command;

import io.mpreg.api.edition.EditionOption;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code definitions}. */
@Command(name = "definitions", description = "Queues, regions, schedules and rules as one file.")
public final class DefinitionsCommands extends BaseCommand {

    private static final int DIFFERENT = 4;
    private static final int MAX_BYTES = 16 << 20;
    private static final String ONLY = "Only these sections, such as queues,regions.";

    /** A file, and the way it is compared. */
    static final class Source {

        @Parameters(paramLabel = "FILE", description = "The file; - for the standard input.")
        String file = "";

        @Option(names = "--prune", description = "Also removes what the file's sections lack.")
        @Nullable Boolean prune;

        @Option(names = "--only", paramLabel = "SECTIONS", description = ONLY)
        @Nullable String only;

        Row query() {
            return Row.of("sections", only, "prune", prune);
        }
    }

    public DefinitionsCommands(Connector connector) {
        super(connector);
    }

    @Command(description = "Prints the definitions of the cluster, or writes them to a file.")
    void export(
            @Parameters(arity = "0..1", paramLabel = "FILE", defaultValue = "-") String file,
            @Option(names = "--only", paramLabel = "SECTIONS", description = ONLY)
                    @Nullable String only) {
        String text = rest().get("definitions", Row.of("sections", only)).text("file");
        if (!file.equals("-")) {
            try {
                Files.writeString(Path.of(file), text);
            } catch (IOException e) {
                throw CommandFailure.ofFile(file, e);
            }
            terminal.result(Row.of("written", file), "Wrote " + file + ".");
        } else if (terminal.isInteractive() && !terminal.isJson()) {
            terminal.result(Row.of(), text.lines().toList());
        } else {
            terminal.out().writeBytes(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Command(description = "Shows what an import would change. Exit code 4: there are differences.")
    int diff(@Mixin Source source) {
        Row plan = post("diff", source, source.query(), body(source.file));
        int count = plan.rows("changes").size();
        terminal.result(
                plan,
                lines(plan, count == 0 ? "No differences." : counted(count, "difference") + "."));
        return count == 0 ? 0 : DIFFERENT;
    }

    @Command(name = "import", description = "Checks a file, and makes the cluster agree with it.")
    void importFile(@Mixin Source source, @Mixin Confirmation confirmation) {
        if ("".equals(source.only) && !isStrict()) {
            source.only = null;
        }
        Row body = body(source.file);
        Row plan = post("import", source, source.query().with("dryRun", true), body);
        List<Row> destroying =
                plan.rows("changes").stream()
                        .filter(change -> change.text("destroys").equals("true"))
                        .toList();
        Row query = source.query();
        if (!destroying.isEmpty()) {
            destroying.forEach(change -> terminal.note(line(change)));
            confirmation.require(
                    terminal,
                    "The import makes "
                            + counted(plan.rows("changes").size(), "change")
                            + ", of which those above cannot be undone.");
        }
        // With --yes nobody has agreed to this plan, and the node takes the one that it finds.
        if (!confirmation.isSkipped()) {
            query = query.with("plan", plan.text("plan"));
        }
        Row done = post("import", source, query, body);
        int count = done.rows("changes").size();
        terminal.result(
                done,
                lines(
                        done,
                        count == 0
                                ? "Nothing to change."
                                : "Made " + counted(count, "change") + "."));
    }

    /* The node decodes the bytes, so that it can name the line of a wrong one. */
    private Row body(String file) {
        try (InputStream in =
                file.equals("-") ? terminal.in() : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (!isStrict() && bytes.length <= MAX_BYTES) {
                bytes = MinuteRetentions.inFile(bytes);
            }
            return Row.of("base64", Base64.getEncoder().encodeToString(bytes));
        } catch (IOException e) {
            throw CommandFailure.ofFile(file, e);
        }
    }

    private boolean isStrict() {
        return terminal.edition().has(EditionOption.STRICT_COMMANDS);
    }

    private Row post(String verb, Source source, Row query, Row body) {
        try {
            return rest().send("POST", RestClient.withQuery("definitions/" + verb, query), body);
        } catch (CommandFailure failure) {
            Row details = failure.details();
            if (!details.rows("problems").isEmpty()) {
                throw refusal(failure, source.file);
            }
            if (details.fields().containsKey("applied")) {
                terminal.result(
                        details,
                        details.rows("applied").stream().map(DefinitionsCommands::line).toList());
            }
            throw failure;
        }
    }

    /* Editors and CI servers make a link of FILE:LINE. */
    private CommandFailure refusal(CommandFailure failure, String file) {
        List<Row> problems = failure.details().rows("problems");
        if (terminal.isJson()) {
            terminal.result(failure.details(), List.of());
            return failure;
        }
        for (Row problem : problems) {
            String line = problem.number("line") == 0 ? "" : ":" + problem.text("line");
            terminal.note(file + line + ": " + problem.text("message"));
        }
        return CommandFailure.of(
                problems.get(0).text("code"),
                "nothing was changed; the file has "
                        + counted(
                                problems.size() + (int) failure.details().number("omitted"),
                                "problem"));
    }

    private static List<String> lines(Row plan, String summary) {
        List<String> lines = new ArrayList<>();
        plan.rows("changes").forEach(change -> lines.add(line(change)));
        for (Row kept : plan.rows("kept")) {
            lines.add(
                    "keep "
                            + kept.text("kind")
                            + " "
                            + kept.text("name")
                            + ": "
                            + kept.text("reason"));
        }
        int unlisted = (int) plan.number("unlisted");
        lines.add(
                unlisted == 0
                        ? summary
                        : summary
                                + " The cluster has "
                                + counted(unlisted, "definition")
                                + " more; see diff --prune.");
        return lines;
    }

    static String line(Row change) {
        return change.text("action").toLowerCase(Locale.ROOT)
                + " "
                + change.text("kind")
                + " "
                + change.text("name")
                + (change.texts("settings").isEmpty() ? "" : " (" + change.text("settings") + ")")
                + (change.text("loss").isEmpty() ? "" : ": " + change.text("loss"));
    }

    private static String counted(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
