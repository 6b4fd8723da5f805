package io.mpreg.cli;

import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The meaning of an empty path and of {@code -}, in all commands. */
final class FileArguments {
    /** The file named {@code -}, in a form that no command takes for a stream. */
    private static final Path DASH = Path.of(".", "-");

    private FileArguments() {}

    /** Refuses or replaces these paths, before the command runs. */
    static void prepare(ParseResult parsed, Edition edition) {
        for (ParseResult at = parsed; at != null; at = at.subcommand()) {
            for (ArgSpec argument : at.matchedArgs()) {
                if (argument.type() == Path.class) {
                    prepare(at, argument, edition);
                }
            }
        }
    }

    private static void prepare(ParseResult at, ArgSpec argument, Edition edition) {
        if (argument.stringValues().contains("") && edition.has(EditionOption.STRICT_COMMANDS)) {
            throw refusal(at, argument, "is empty");
        }
        if (argument.stringValues().contains("-")) {
            boolean streams =
                    String.join(" ", argument.description()).contains("- for the standard");
            if (!edition.has(EditionOption.DASH_STREAMS)) {
                argument.setValue(DASH);
            } else if (!streams && !Files.exists(DASH)) {
                throw refusal(at, argument, "cannot be - for a standard stream");
            }
        }
    }

    private static ParameterException refusal(ParseResult at, ArgSpec argument, String reason) {
        String name =
                argument instanceof OptionSpec option
                        ? option.longestName()
                        : argument.paramLabel();
        return new ParameterException(
                at.commandSpec().commandLine(), name + " " + reason + "; give a path");
    }
}
