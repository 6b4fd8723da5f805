package io.mpreg.cli;

import java.nio.file.Path;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses an empty path, and {@code -} where the help does not offer it, in all commands. */
final class FileArguments {
    private FileArguments() {}

    static void check(ParseResult parsed) {
        for (ParseResult at = parsed; at != null; at = at.subcommand()) {
            for (ArgSpec argument : at.matchedArgs()) {
                if (argument.type() != Path.class) {
                    continue;
                }
                String name =
                        argument instanceof OptionSpec option
                                ? option.longestName()
                                : argument.paramLabel();
                boolean streams =
                        String.join(" ", argument.description()).contains("- for the standard");
                for (String value : argument.stringValues()) {
                    if (value.isEmpty() || (value.equals("-") && !streams)) {
                        throw new ParameterException(
                                at.commandSpec().commandLine(),
                                name
                                        + (value.isEmpty()
                                                ? " is empty"
                                                : " cannot be - for a standard stream")
                                        + "; give a path");
                    }
                }
            }
        }
    }
}
