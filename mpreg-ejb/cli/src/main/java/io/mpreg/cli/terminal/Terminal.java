package io.mpreg.cli.terminal;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.edition.Edition;
import io.mpreg.wire.text.ProcessKeys;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The streams and environment of a command. Results go to the output; notes, questions and errors
 * to the error stream.
 */
public final class Terminal {
    private static final int BAR = 20;

    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description = "Prints JSON, one document per line.")
    boolean json;

    private final InputStream in;
    private final CheckedOutput checked;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;
    private final boolean interactive;

    /** Creates a terminal; it is {@code interactive} if a person reads its output. */
    public Terminal(
            InputStream in,
            OutputStream out,
            PrintStream err,
            Map<String, String> environment,
            boolean interactive) {
        this.in = in;
        this.checked = new CheckedOutput(out);
        this.out = new PrintStream(checked, true, StandardCharsets.UTF_8);
        this.err = err;
        this.environment = environment;
        this.interactive = interactive;
    }

    /** Returns whether this JVM's input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull") // since Java 25, it is null again without a terminal
    public static boolean isAttached() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    public InputStream in() {
        return in;
    }

    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    /** Prints JSON from now on, although the option was not parsed. */
    public void useJson() {
        json = true;
    }

    public boolean isJson() {
        return json;
    }

    public boolean isInteractive() {
        return interactive;
    }

    /** Returns whether the output takes no more, because its reader has gone or a write failed. */
    public boolean isClosed() {
        return out.checkError();
    }

    /** Returns whether the JVM could decode all characters of an argument or variable. */
    public static boolean isIntact(String text) {
        return text.indexOf('\uFFFD') < 0;
    }

    /** Returns a variable of the environment, unless it is blank. */
    public Optional<String> variable(String name) {
        if (name.startsWith("MPREG_") && !isIntact(environment.getOrDefault(name, ""))) {
            throw CommandFailure.undecodable("$" + name);
        }
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /** Returns the edition that the calling script was written for. */
    public Edition edition() {
        return Edition.read(key -> ProcessKeys.value(key, environment));
    }

    /** Returns the number of columns; a pipe has no limit. */
    public int width() {
        return dimension("COLUMNS", 120);
    }

    /** Returns the number of lines; a pipe has no limit. */
    public int height() {
        return dimension("LINES", 24);
    }

    private int dimension(String variable, int usual) {
        return variable(variable)
                .filter(value -> value.matches("[1-9]\\d{1,3}"))
                .map(Integer::parseInt)
                .orElse(interactive ? usual : Integer.MAX_VALUE);
    }

    /** Prints a result as JSON, or as the given lines. */
    public void result(Row result, List<String> lines) {
        (json ? List.of(result.json()) : lines)
                .forEach(line -> out.println(Formats.printable(line)));
        if (!result.text("unanswered").isEmpty()) {
            note("Incomplete: no answer from " + result.text("unanswered") + ".");
        }
    }

    public void result(Row result, String line) {
        result(result, List.of(line));
    }

    /** Prints the items of a page. */
    public void table(Row page, Table table) {
        result(page, table.lines(page.rows("items"), width()));
        if (!json && !page.text("cursor").isEmpty()) {
            note("There are more; raise --limit.");
        }
    }

    /** Prints an object with one field in each line. */
    public void details(Row result) {
        List<String> lines = new ArrayList<>();
        flatten("", result, lines);
        result(result, lines);
    }

    private static void flatten(String prefix, Row row, List<String> lines) {
        row.fields()
                .forEach(
                        (name, value) -> {
                            if (!(value instanceof Map<?, ?> nested)) {
                                lines.add(
                                        String.format(
                                                        "%-26s %s",
                                                        prefix + name, row.text(name.toString()))
                                                .stripTrailing());
                            } else if (!name.equals("curves")) {
                                flatten(prefix + name + ".", new Row(nested), lines);
                            }
                        });
    }

    public void note(String text) {
        err.println(Formats.printable(text));
    }

    /** Draws a progress bar over the previous one. */
    public void progress(long done, long total, boolean last) {
        if (interactive) {
            int filled = (int) Math.min(BAR, BAR * done / Math.max(1, total));
            err.print(
                    "\r"
                            + "█".repeat(filled)
                            + "░".repeat(BAR - filled)
                            + " "
                            + done
                            + "/"
                            + total
                            + (last ? "\n" : ""));
        }
    }

    /** Asks a question; empty at the end of the input. */
    public Optional<String> ask(String question) {
        err.print(Formats.printable(question) + " ");
        try {
            return Optional.ofNullable(
                            new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                                    .readLine())
                    .map(String::strip);
        } catch (IOException e) {
            return Optional.empty();
        } finally {
            err.print(interactive ? "" : "\n");
        }
    }

    /** Prints a failure; returns its exit code. */
    public int report(CommandFailure failure) {
        note(
                json
                        ? Row.of("code", failure.code(), "message", failure.getMessage()).json()
                        : String.valueOf(failure.getMessage()));
        return failure.exitCode();
    }

    /** Returns the exit code of a command that has ended; it is not 0 if output was lost. */
    public int finish(int exitCode) {
        out.flush();
        int lost =
                checked.loss()
                        .map(
                                cause ->
                                        report(
                                                CommandFailure.of(
                                                        ErrorCode.STORAGE.id(),
                                                        "the output cannot be written: " + cause)))
                        .orElse(0);
        return exitCode == 0 ? lost : exitCode;
    }
}
