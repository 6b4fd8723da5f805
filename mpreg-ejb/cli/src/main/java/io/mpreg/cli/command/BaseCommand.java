package io.mpreg.cli.command;

import io.mpreg.api.MpregClient;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Terminal;

/** A command that talks to a node. */
public abstract class BaseCommand {
    final Connector connector;
    protected final Terminal terminal;

    protected BaseCommand(Connector connector) {
        this.connector = connector;
        this.terminal = connector.terminal();
    }

    protected final RestClient rest() {
        return connector.rest();
    }

    protected final MpregClient client() {
        return connector.client();
    }

    /** Returns the value of an option that must be at least 1. */
    protected static long positive(String option, long value) {
        if (value < 1) {
            throw CommandFailure.wrongUse(option + " must be greater than 0");
        }
        return value;
    }
}
