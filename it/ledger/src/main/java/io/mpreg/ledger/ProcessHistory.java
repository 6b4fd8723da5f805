package io.mpreg.ledger;

import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.ledger.app.ProcessRow;
import io.mpreg.ledger.app.ProcessRow.Event;
import io.mpreg.ledger.app.ProcessStage;
import io.mpreg.ledger.app.ProcessStage.Action;
import io.mpreg.ledger.app.ProcessStage.Link;
import io.mpreg.ledger.app.ProcessStage.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows of one process, with the stages that its committed decisions have planned.
 *
 * @param children the history of each planned child, by its id
 */
record ProcessHistory(
        long id,
        List<ProcessRow> rows,
        List<ProcessStage> stages,
        Map<Long, ProcessHistory> children) {

    /** The source of the stages' shapes. */
    @FunctionalInterface
    interface Shapes {
        ProcessStage of(long process, int number, int decision);
    }

    /** Returns the histories of all processes that a desk has started. */
    static List<ProcessHistory> ofRoots(List<ProcessRow> all, Shapes shapes) {
        Map<Long, List<ProcessRow>> byProcess = new HashMap<>();
        all.forEach(
                row -> byProcess.computeIfAbsent(row.process(), any -> new ArrayList<>()).add(row));
        return all.stream()
                .filter(row -> row.event() == Event.STARTED)
                .map(row -> of(row.process(), byProcess, shapes))
                .toList();
    }

    private static ProcessHistory of(long id, Map<Long, List<ProcessRow>> all, Shapes shapes) {
        ProcessHistory history =
                new ProcessHistory(
                        id, all.getOrDefault(id, List.of()), new ArrayList<>(), new HashMap<>());
        Optional<ProcessStage> next = Optional.of(shapes.of(id, 1, 0));
        while (next.isPresent()) {
            ProcessStage stage = next.get();
            history.stages.add(stage);
            for (Task task : stage.tasks()) {
                if (task.action() == Action.CHILD) {
                    history.children.put(task.detail(), of(task.detail(), all, shapes));
                }
            }
            next = history.plan(stage).map(row -> shapes.of(id, stage.number() + 1, row.amount()));
        }
        return history;
    }

    /** Returns this history and those of all descendants. */
    Stream<ProcessHistory> family() {
        return Stream.concat(
                Stream.of(this), children.values().stream().flatMap(ProcessHistory::family));
    }

    ProcessHistory child(Task task) {
        return Objects.requireNonNull(children.get(task.detail()));
    }

    Stream<ProcessRow> rows(Event... events) {
        return rows.stream().filter(row -> List.of(events).contains(row.event()));
    }

    Optional<ProcessRow> row(Event event, int stage, int slot) {
        return rows(event).filter(row -> row.stage() == stage && row.slot() == slot).findFirst();
    }

    Optional<ProcessRow> row(Event event, Task task) {
        return row(event, task.stage(), task.slot());
    }

    Optional<ProcessRow> plan(ProcessStage stage) {
        return row(Event.PLAN, stage.number(), 0).filter(any -> stage.link() != Link.LAST);
    }

    /** Returns the rows of a task, or those of its child's family. */
    Stream<ProcessRow> rowsOf(Task task, Event... events) {
        return task.action() == Action.CHILD
                ? child(task).family().flatMap(member -> member.rows(events))
                : rows(events)
                        .filter(row -> row.stage() == task.stage() && row.slot() == task.slot());
    }

    Optional<WorkflowState> state() {
        return rows(Event.ENDED).findFirst().map(row -> WorkflowState.values()[row.amount()]);
    }

    boolean hasSucceeded() {
        return state().equals(Optional.of(WorkflowState.SUCCEEDED));
    }

    /** Returns the stages of each round. */
    List<List<ProcessStage>> rounds() {
        List<List<ProcessStage>> rounds = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= stages.size(); to++) {
            if (to == stages.size() || stages.get(to - 1).link() == Link.REPEAT) {
                rounds.add(stages.subList(from, to));
                from = to;
            }
        }
        return rounds;
    }

    /** Returns whether a task is a path that the step before it has not chosen. */
    boolean isSkipped(Task task) {
        return task.action() == Action.PATH
                && row(Event.STEP, task.stage(), task.slot() - 1 - (int) task.detail())
                        .filter(choice -> choice.amount() != task.detail())
                        .isPresent();
    }

    /** Returns whether a task has all its rows. Sleeps and waits have none. */
    boolean hasRun(Task task) {
        return switch (task.action()) {
            case SLEEP, WAIT -> true;
            case CHILD -> child(task).hasRunAll();
            default -> isSkipped(task) || row(Event.STEP, task).isPresent();
        };
    }

    boolean hasRunAll() {
        return stages.getLast().link() == Link.LAST
                && stages.stream().flatMap(stage -> stage.tasks().stream()).allMatch(this::hasRun);
    }
}
