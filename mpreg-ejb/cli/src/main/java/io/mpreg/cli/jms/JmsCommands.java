package io.mpreg.cli.jms;

import io.mpreg.cli.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs of {@code jms}, which need no node. */
@Command(name = "jms", description = "Moves applications of Jakarta Messaging to MPREG.")
public final class JmsCommands {
    private JmsCommands() {}

    /** Returns the command with its verbs. */
    public static CommandLine create(Terminal terminal) {
        return new CommandLine(new JmsCommands()).addSubcommand(new ConfigureCommand(terminal));
    }
}
