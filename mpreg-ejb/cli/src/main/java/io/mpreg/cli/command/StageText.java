package io.mpreg.cli.command;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The stages, the parent and the children of a workflow as lines for people. */
final class StageText {
    private static final Pattern STAGE = Pattern.compile("s([0-9]{1,9})-.*", Pattern.DOTALL);

    private static final Table TRAIL =
            new Table()
                    .digits("stage")
                    .digits("round")
                    .time("begun", "begunAt")
                    .text("steps", StageText::steps);

    private static final Table CHILDREN =
            new Table()
                    .texts("step")
                    .text("state of the step", row -> row.text("state"))
                    .text("child", row -> row.text("requestId"));

    private final Row workflow;

    /** Empty for a workflow without stages or family, and from a node of 0.5.0. */
    private final Row stages;

    private final Row present;

    StageText(Row workflow) {
        this.workflow = workflow;
        this.stages = workflow.row("stages");
        this.present = stages.row("present");
    }

    private boolean isStaged() {
        return present.number("number") > 1 || !present.text("planningStep").isEmpty();
    }

    /** Returns the present stage and the parent. */
    List<String> heading() {
        List<String> lines = new ArrayList<>();
        if (isStaged()) {
            String planner = present.text("planningStep");
            lines.add(
                    "stage "
                            + present.text("number")
                            + " in round "
                            + present.text("round")
                            + ", begun "
                            + Formats.time(Instant.parse(present.text("begunAt")))
                            + (planner.isEmpty() ? "" : ", with the planning step " + planner));
        }
        if (stages.text("roundIsFinal").equals("true")) {
            lines.add("the steps of this round are final, and are not undone");
        }
        if (!stages.text("parent").isEmpty()) {
            lines.add("parent: " + stages.text("parent"));
        }
        return lines;
    }

    /** Returns the earlier stages that the workflow remembers. */
    List<String> trail(int width) {
        List<Row> rows =
                stages.rows("trail").stream()
                        .map(one -> one.with("stage", one.text("number")))
                        .toList();
        return rows.isEmpty() ? List.of() : titled("Earlier stages:", TRAIL.lines(rows, width));
    }

    private static String steps(Row stage) {
        List<String> names = new ArrayList<>(stage.texts("steps"));
        long hidden = (long) stage.number("stepCount") - names.size();
        if (hidden > 0) {
            names.add(names.size() - 1, hidden + " more");
        }
        return String.join(", ", names);
    }

    /** Returns the stage of a step, or nothing if the workflow has no stages. */
    Optional<String> stageOf(Row step) {
        if (!isStaged()) {
            return Optional.empty();
        }
        if (step.row("call").text("function").equals(WorkflowFunctions.AWAIT_PARENT)) {
            return Optional.of(present.text("number"));
        }
        Matcher name = STAGE.matcher(step.text("name"));
        return Optional.of(name.matches() ? name.group(1) : "1");
    }

    /** Returns whether a compensation is not due, and is that of a child or will never be. */
    boolean isIdle(Row compensation) {
        return compensation.text("state").equals("PENDING")
                && (compensation.text("function").equals(WorkflowFunctions.UNDO_CHILD)
                        || stages.text("roundIsFinal").equals("true")
                        || (!stages.fields().isEmpty() && !workflow.text("endedAt").isEmpty()));
    }

    /**
     * Returns the children. Their ids come last and are never cut, since commands need them.
     *
     * @param state puts the state of a call into words
     */
    List<String> children(Function<Row, String> state) {
        Map<String, Row> steps = new HashMap<>();
        workflow.rows("steps").forEach(step -> steps.put(step.text("name"), step));
        List<Row> rows = new ArrayList<>();
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (Row child : stages.rows("children")) {
            Row step = steps.getOrDefault(child.text("step"), Row.of());
            Row undo = step.row("compensation");
            String words =
                    switch (undo.text("state")) {
                        case "", "PENDING" -> state.apply(step.row("call"));
                        case "SUCCEEDED" -> "undone";
                        default -> "undo " + state.apply(undo);
                    };
            counts.merge(words, 1, Integer::sum);
            rows.add(child.with("state", words));
        }
        StringJoiner title = new StringJoiner("; ", "Children: ", "");
        counts.forEach((words, count) -> title.add(count + " " + words));
        return rows.isEmpty()
                ? List.of()
                : titled(title.toString(), CHILDREN.lines(rows, Integer.MAX_VALUE));
    }

    private static List<String> titled(String title, List<String> table) {
        List<String> lines = new ArrayList<>(List.of("", title));
        lines.addAll(table);
        return lines;
    }
}
