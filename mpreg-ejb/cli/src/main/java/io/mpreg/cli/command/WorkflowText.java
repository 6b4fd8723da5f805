package io.mpreg.cli.command;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The list, the status and the result of workflows as lines for people. */
final class WorkflowText {
    static final Table LIST =
            new Table()
                    .text("workflow", row -> row.text("requestId"))
                    .text("state", WorkflowText::state)
                    .time("submitted", "submittedAt")
                    .time("ended", "endedAt")
                    .text("user", row -> row.text("owner"))
                    .texts("node", "functions", "kind");

    private static final Table STEPS =
            new Table()
                    .texts("step")
                    .text("state", WorkflowText::state)
                    .texts("function")
                    .numbers("failures")
                    .time("next try", "dueAt")
                    .texts("after");

    private static final Table OUTCOMES =
            new Table()
                    .texts("step")
                    .text("state", row -> words(row.text("status")))
                    .text("value or error", row -> row.text("text"));

    private static final String UNDO = "  undo";
    private static final String STAGE = "stage";
    private static final int NAMES_SHOWN = 5;

    private WorkflowText() {}

    /** Returns the numbers of all workflows by state, as one sentence. */
    static String counts(Row page) {
        String states = numbers(page.row("counts"));
        String causes = numbers(page.row("byCause"));
        return "In all: "
                + (states.isEmpty() ? "none" : states)
                + (page.number("stuck") > 0 ? "; " + page.text("stuck") + " stuck." : ".")
                + (causes.isEmpty() ? "" : " By cause: " + causes + ".");
    }

    private static String numbers(Row counts) {
        StringJoiner all = new StringJoiner(", ");
        for (Object key : counts.fields().keySet()) {
            if (counts.number(key.toString()) > 0) {
                all.add(counts.text(key.toString()) + " " + words(key.toString()));
            }
        }
        return all.toString();
    }

    /** Returns the steps, each below those that it follows, and then their errors in full. */
    static List<String> status(Row workflow, int width) {
        StageText stages = new StageText(workflow);
        List<Row> rows = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        List<Row> steps = new ArrayList<>(workflow.rows("steps"));
        steps.sort(Comparator.comparingDouble(step -> step.number("level")));
        for (Row step : steps) {
            String name = step.text("name");
            rows.add(
                    step.row("call")
                            .with("step", name)
                            .with("after", after(step))
                            .with(STAGE, stages.stageOf(step).orElse("")));
            addError(errors, name, step.row("call"));
            Row compensation = step.row("compensation");
            if (!compensation.fields().isEmpty() && !stages.isIdle(compensation)) {
                rows.add(compensation.with("step", UNDO));
                addError(errors, "undo " + name, compensation);
            }
        }
        List<String> lines = new ArrayList<>(heading(workflow, stages));
        lines.addAll(stages.trail(width));
        lines.add("");
        lines.addAll(grouped(rows, STEPS.lines(rows, width)));
        lines.addAll(stages.children(WorkflowText::state));
        if (!errors.isEmpty()) {
            lines.add("");
            lines.addAll(errors);
        }
        return lines;
    }

    /** Puts a line before the first step of each stage. */
    private static List<String> grouped(List<Row> rows, List<String> table) {
        List<String> lines = new ArrayList<>(List.of(table.getFirst()));
        String stage = "";
        for (int i = 0; i < rows.size(); i++) {
            String own = rows.get(i).text(STAGE);
            if (!own.isEmpty() && !own.equals(stage)) {
                stage = own;
                lines.add("-- stage " + stage);
            }
            lines.add(table.get(i + 1));
        }
        return lines;
    }

    private static List<String> heading(Row workflow, StageText stages) {
        List<String> lines = new ArrayList<>();
        lines.add(workflow.text("requestId") + ": " + state(workflow));
        lines.add(
                "submitted "
                        + Formats.time(Instant.parse(workflow.text("submittedAt")))
                        + (workflow.text("owner").isEmpty() ? "" : " by " + workflow.text("owner"))
                        + ", on "
                        + workflow.text("node")
                        + ", timeline "
                        + workflow.text("correlationId"));
        Row carried = workflow.row("carried");
        carried.fields().keySet().stream()
                .map(Object::toString)
                .sorted()
                .forEach(name -> lines.add("with " + name + "=" + carried.text(name)));
        lines.addAll(stages.heading());
        addIfAny(lines, "", workflow.text("reason"));
        addIfAny(lines, "stays done: ", String.join(", ", workflow.texts("staysDone")));
        addIfAny(
                lines, "waits for a verdict: ", String.join(", ", workflow.texts("awaitsVerdict")));
        addIfAny(lines, "stuck: ", workflow.text("trouble"));
        addIfAny(lines, "remedy: ", workflow.text("remedy"));
        for (Row next : workflow.rows("nextTries")) {
            lines.add(
                    "arguments of "
                            + (next.text("compensation").equals("true") ? "undo " : "")
                            + next.text("step")
                            + ": "
                            + next.text("args"));
        }
        for (Row step : workflow.rows("steps")) {
            // Only these tell the workflow and the name of a kept signal. Children have their own
            // table.
            if (step.row("call").text("state").equals("WAITING")
                    && !step.row("call").text("function").equals(WorkflowFunctions.CHILD)) {
                addIfAny(
                        lines,
                        "arguments of " + step.text("name") + ": ",
                        step.row("call").text("arguments"));
            }
        }
        return lines;
    }

    private static void addIfAny(List<String> lines, String label, String text) {
        if (!text.isEmpty()) {
            lines.add(label + text);
        }
    }

    private static void addError(List<String> errors, String name, Row call) {
        addIfAny(errors, name + ": ", call.text("error"));
    }

    private static String awaited(Row step, String name) {
        Row wait =
                step.rows("waits").stream()
                        .filter(one -> one.text("name").equals(name))
                        .findFirst()
                        .orElse(Row.of());
        return (wait.text("signal").equals("true") ? "signal " : "event ")
                + name
                + (wait.text("until").isEmpty()
                        ? ""
                        : " until " + Formats.time(Instant.parse(wait.text("until"))));
    }

    private static String after(Row step) {
        List<String> all =
                Stream.concat(
                                step.texts("awaits").stream().map(name -> awaited(step, name)),
                                step.texts("dependsOn").stream())
                        .toList();
        return all.size() <= NAMES_SHOWN
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, NAMES_SHOWN))
                        + " and "
                        + (all.size() - NAMES_SHOWN)
                        + " more";
    }

    /** Returns the state, and the value or the error of each step and of its compensation. */
    static List<String> result(Row result, int width) {
        List<Row> rows = new ArrayList<>();
        for (Object key : result.row("outcomes").fields().keySet()) {
            String name = key.toString();
            Row outcome = result.row("outcomes").row(name);
            Object value = result.row("results").fields().get(name);
            rows.add(outcome(name, value == null ? outcome : outcome.with("value", value)));
            if (result.row("compensations").fields().containsKey(name)) {
                rows.add(outcome(UNDO, result.row("compensations").row(name)));
            }
        }
        List<String> lines =
                new ArrayList<>(List.of(result.text("requestId") + ": " + state(result), ""));
        lines.addAll(OUTCOMES.lines(rows, width));
        return lines;
    }

    private static Row outcome(String name, Row outcome) {
        Row error = outcome.row("error");
        String text = "";
        if (!error.fields().isEmpty()) {
            text = error.text("code") + ": " + error.text("message");
        } else if (!outcome.text("skippedBecause").isEmpty()) {
            text = "because of " + outcome.text("skippedBecause");
        } else if (outcome.text("status").equals("SUCCEEDED")) {
            text = new String(Json.write(outcome.fields().get("value")), StandardCharsets.UTF_8);
        }
        return Row.of("step", name, "status", outcome.text("status"), "text", text);
    }

    private static String state(Row row) {
        String cause = row.text("cause");
        boolean held = row.text("state").equals("RETRYING") && row.text("dueAt").isEmpty();
        return (held ? "held" : words(row.text("state")))
                + (cause.isEmpty() || cause.equals(row.text("state")) ? "" : ", " + words(cause))
                + (row.text("inDoubt").equals("true") ? ", in doubt" : "")
                + (row.text("stuck").equals("true") ? ", stuck" : "");
    }

    private static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
