package io.mpreg.cli.command;

import static io.mpreg.cli.connection.RestClient.path;

import io.mpreg.api.ErrorCode;
import io.mpreg.cli.connection.RestClient;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The workflows that get a decision: one, or all open ones of a kind. */
final class WorkflowChoice {
    private static final int REFUSALS_SHOWN = 20;

    @Parameters(arity = "0..1", paramLabel = "ID")
    @Nullable String id;

    @Option(names = "--kind", description = "All open workflows of this kind, in place of an ID.")
    @Nullable String kind;

    @Option(names = "--stuck", description = "With --kind, only those that need an operator.")
    boolean stuck;

    @Mixin CarriedOption carried = new CarriedOption();

    /** Names the choice for people, and refuses one that is unclear. */
    String text() {
        if ((id == null) == (kind == null) || (stuck && kind == null)) {
            throw CommandFailure.wrongUse("give either an ID, or --kind and perhaps --stuck");
        }
        if (id != null && !carried.values().isEmpty()) {
            throw CommandFailure.wrongUse("--with narrows --kind; leave it out for one workflow");
        }
        return id != null
                ? id
                : "all "
                        + (stuck ? "stuck" : "open")
                        + " workflows of the kind "
                        + kind
                        + carried.clause();
    }

    /** Sends a decision, and fails unless each workflow has taken it. */
    void decide(RestClient rest, Terminal terminal, Row decision) {
        if (kind != null) {
            Row all = decision.with("kind", kind).with("stuck", stuck);
            Map<String, String> values = carried.values();
            decideAll(rest, terminal, values.isEmpty() ? all : all.with("carried", values));
        } else {
            terminal.result(
                    rest.send("POST", path("workflows", text(), "decide"), decision),
                    "Stored the decision for " + id + ".");
        }
    }

    private static void decideAll(RestClient rest, Terminal terminal, Row request) {
        long done = 0;
        long refused = 0;
        List<Row> refusals = new ArrayList<>();
        Set<String> missing = new TreeSet<>();
        String cursor = "";
        do {
            Row tally =
                    rest.send(
                            "POST",
                            "workflow-decisions",
                            cursor.isEmpty() ? request : request.with("cursor", cursor));
            done += (long) tally.number("done");
            refused += (long) tally.number("refused");
            tally.rows("refusals").stream()
                    .limit(REFUSALS_SHOWN - refusals.size())
                    .forEach(refusals::add);
            missing.addAll(tally.texts("missing"));
            cursor = tally.text("next");
        } while (!cursor.isEmpty());

        List<String> lines = new ArrayList<>(List.of(done + " done, " + refused + " refused."));
        refusals.forEach(
                one ->
                        lines.add(
                                one.text("requestId")
                                        + ": "
                                        + one.text("code")
                                        + ": "
                                        + one.text("message")));
        terminal.result(
                Row.of(
                        "done",
                        done,
                        "refused",
                        refused,
                        "refusals",
                        refusals.stream().map(Row::fields).toList(),
                        "missing",
                        List.copyOf(missing)),
                lines);
        if (!missing.isEmpty()) {
            throw CommandFailure.of(
                    ErrorCode.UNAVAILABLE.id(),
                    "no answer from "
                            + String.join(", ", missing)
                            + "; repeat this for the workflows there");
        }
        if (refused > 0) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(),
                    "not all workflows have taken the decision; it is safe to repeat");
        }
    }
}
