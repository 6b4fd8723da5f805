package io.mpreg.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.DryRunEnd;
import io.mpreg.cli.terminal.PositionText;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.wire.DurationText;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the arguments, runs one command, and turns its failure into a message and an exit code.
 */
@Command(
        name = "mpreg",
        description = "Uses and operates an MPREG cluster.",
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:done", "1:refused", "2:wrong use", "3:unreachable"})
public final class Main {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Shows this help.")
    boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Shows the version.")
    boolean version;

    @CommandLine.Spec @Nullable CommandSpec spec;

    private Main() {}

    @Command(description = "Prints the completion script for bash and zsh.")
    void completion() {
        CommandLine root = Objects.requireNonNull(spec).commandLine();
        root.getOut().println(AutoComplete.bash(root.getCommandName(), root));
    }

    /** Runs a command and ends the JVM with its exit code. */
    public static void main(String[] arguments) {
        // The client's log would repeat what the commands report.
        java.util.logging.LogManager.getLogManager().reset();
        System.exit(
                run(
                        new Terminal(
                                System.in,
                                new FileOutputStream(FileDescriptor.out),
                                new PrintStream(
                                        new FileOutputStream(FileDescriptor.err), true, UTF_8),
                                System.getenv(),
                                Terminal.isAttached()),
                        arguments));
    }

    /** Runs a command; returns its exit code. */
    public static int run(Terminal terminal, String... arguments) {
        try (Connector connector = new Connector(terminal)) {
            int exitCode =
                    commands(terminal, connector, arguments.length == 0 ? "" : arguments[0])
                            .setExpandAtFiles(false)
                            .setCaseInsensitiveEnumValuesAllowed(true)
                            .registerConverter(Duration.class, Main::duration)
                            .registerConverter(Guarantee.class, Main::guarantee)
                            .registerConverter(StreamPosition.class, Main::position)
                            .setOut(new PrintWriter(terminal.out(), true, UTF_8))
                            .setErr(new PrintWriter(terminal.err(), true, UTF_8))
                            .setExecutionExceptionHandler(
                                    (failure, line, parsed) ->
                                            failure instanceof DryRunEnd
                                                    ? 0
                                                    : terminal.report(connector.failure(failure)))
                            .setParameterExceptionHandler(
                                    (failure, given) -> wrongUse(terminal, failure, given))
                            .setExecutionStrategy(parsed -> execute(terminal, parsed))
                            .execute(arguments);
            return terminal.finish(exitCode);
        }
    }

    private static int execute(Terminal terminal, ParseResult parsed) {
        for (String argument : parsed.originalArgs()) {
            if (!Terminal.isIntact(argument)) {
                return refuse(terminal, parsed, CommandFailure.undecodable("an argument"));
            }
        }
        try {
            FileArguments.prepare(parsed, terminal.edition());
        } catch (MpregConfigException e) {
            return refuse(terminal, parsed, CommandFailure.of(e));
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int refuse(Terminal terminal, ParseResult parsed, CommandFailure failure) {
        terminal.report(failure);
        List<CommandLine> commands = parsed.asCommandLineList();
        return commands.get(commands.size() - 1).getCommandSpec().exitCodeOnInvalidInput();
    }

    private static int wrongUse(Terminal terminal, ParameterException failure, String[] arguments) {
        // The parser may have stopped before the option.
        if (Stream.of(arguments).takeWhile(word -> !word.equals("--")).anyMatch("--json"::equals)) {
            terminal.useJson();
        }
        terminal.report(CommandFailure.wrongUse(String.valueOf(failure.getMessage())));
        CommandLine command = failure.getCommandLine();
        if (!terminal.isJson()
                && !UnmatchedArgumentException.printSuggestions(failure, command.getErr())) {
            command.usage(command.getErr());
        }
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static CommandLine commands(Terminal terminal, Connector connector, String firstWord) {
        CommandLine root =
                new CommandLine(new Main())
                        .addMixin("terminal", terminal)
                        .addMixin("connector", connector);
        root.getCommandSpec()
                .version("mpreg " + Main.class.getPackage().getImplementationVersion());
        Subcommands.addTo(root, terminal, connector, firstWord);
        return root;
    }

    private static Duration duration(String text) {
        return DurationText.parse(text.strip())
                .orElseThrow(
                        () ->
                                new TypeConversionException(
                                        "'"
                                                + text
                                                + "' is not a duration such as 500ms, 30s or 5m"));
    }

    private static StreamPosition position(String text) {
        return PositionText.parse(text, Clock.system(ZoneId.systemDefault()))
                .orElseThrow(
                        () ->
                                new TypeConversionException(
                                        "'" + text + "' is not " + PositionText.FORMS));
    }

    private static Guarantee guarantee(String text) {
        return Stream.of(Guarantee.values())
                .filter(guarantee -> guarantee.name().equalsIgnoreCase(text.replace('-', '_')))
                .findFirst()
                .orElseThrow(
                        () ->
                                new TypeConversionException(
                                        "'"
                                                + text
                                                + "' is not one of "
                                                + List.of(Guarantee.values())));
    }
}
