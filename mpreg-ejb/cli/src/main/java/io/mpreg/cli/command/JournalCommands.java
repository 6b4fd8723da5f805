package io.mpreg.cli.command;

import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;
import io.mpreg.engine.journal.JournalCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs of {@code journal}, which work on the folder of a stopped node. */
@Command(name = "journal", description = "Inspects and repairs a journal of a stopped node.")
public final class JournalCommands {
    private final Terminal terminal;

    public JournalCommands(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(description = "Checks every record.")
    int verify(@Parameters(paramLabel = "FOLDER") String folder) {
        return run("verify", folder);
    }

    @Command(description = "Lists the records without their contents.")
    int print(
            @Parameters(paramLabel = "FOLDER") String folder,
            @Option(names = "--limit", description = "The greatest number of records.")
                    @Nullable Integer limit) {
        return limit == null
                ? run("print", folder)
                : run("print", folder, "--limit", limit.toString());
    }

    @Command(description = "Shows what a repair would do, and does it with --yes.")
    int repair(
            @Parameters(paramLabel = "FOLDER") String folder,
            @Option(
                            names = {"-y", "--yes"},
                            description = "Repairs.")
                    boolean yes) {
        return yes ? run("repair", folder, "--yes") : run("repair", folder);
    }

    private int run(String... arguments) {
        if (terminal.isJson()) {
            throw CommandFailure.wrongUse(
                    "the journal commands have no --json; scripts read their exit codes");
        }
        return JournalCommand.run(terminal.out(), terminal.err(), arguments);
    }
}
