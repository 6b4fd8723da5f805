package io.mpreg.cli.command;

import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import java.util.ArrayList;
import java.util.List;

/** The notes on the effects that the loss of a node would have. They change no exit code. */
final class FailoverNotes {

    /** The voter that stands for the witness of a pair. */
    private static final String SEAT = "(database)";

    private FailoverNotes() {}

    /** Returns the notes of {@code mpreg check}, without those that the user may not see. */
    static List<String> of(RestClient rest) {
        Row registry = registry(rest);
        List<String> notes = new ArrayList<>(ofPair(registry));
        SingleCopies.note(rest, registry.texts("voters").contains(SEAT)).ifPresent(notes::add);
        return notes;
    }

    private static Row registry(RestClient rest) {
        try {
            return rest.get("cluster/registry");
        } catch (CommandFailure leavesTheVerdictAsItIs) {
            return Row.of();
        }
    }

    /** Returns a sentence for each node of a pair; none for another cluster. */
    static List<String> ofPair(Row registry) {
        return registry.rows("takeover").stream().map(FailoverNotes::sentence).distinct().toList();
    }

    private static String sentence(Row one) {
        if (!one.text("possible").equals("true")) {
            return "No failover: " + one.text("reason") + ".";
        }
        return "Node '"
                + one.text("node")
                + (one.text("condition").equals("CASTING")
                        ? "' has taken over."
                        : "' could take over.");
    }
}
