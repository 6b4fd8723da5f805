package io.mpreg.cli.command;

import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;

/** The report of a changed rule, limit or block. */
final class AccessReport {
    private AccessReport() {}

    /** Prints what was done, and where it may not be in force. */
    static void print(Terminal terminal, Row reply, String done) {
        List<String> lines = new ArrayList<>(List.of(done));
        reply.texts("warnings").forEach(warning -> lines.add("The rule " + warning + "."));
        if (reply.text("provisional").equals("true")) {
            lines.add("Only this node has the change, until the registry has a leader again.");
        }
        if (!reply.texts("unanswered").isEmpty()) {
            lines.add(
                    "Not confirmed by "
                            + reply.text("unanswered")
                            + "; a node follows when it is current.");
        }
        terminal.result(reply, lines);
    }
}
