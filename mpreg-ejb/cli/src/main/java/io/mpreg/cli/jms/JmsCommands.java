package io.mpreg.cli.jms;

import io.mpreg.cli.connection.Connector;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The verbs of {@code jms}. */
@Command(name = "jms", description = "Moves applications of Jakarta Messaging to MPREG.")
public final class JmsCommands {
    private JmsCommands() {}

    /** Returns the command with its verbs. */
    public static CommandLine create(Connector connector) {
        return new CommandLine(new JmsCommands())
                .addSubcommand(new ConfigureCommand(connector.terminal()))
                .addSubcommand(new MoveCheck(connector));
    }
}
