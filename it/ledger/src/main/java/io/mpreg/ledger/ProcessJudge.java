package io.mpreg.ledger;

import io.mpreg.ledger.app.ProcessRow;
import io.mpreg.ledger.app.ProcessRow.Event;
import io.mpreg.ledger.app.ProcessStage;
import io.mpreg.ledger.app.ProcessStage.Action;
import io.mpreg.ledger.app.ProcessStage.Link;
import io.mpreg.ledger.app.ProcessStage.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules for one process. They need only its rows, its shape and its final state. */
final class ProcessJudge {

    private final ProcessHistory process;
    private final List<Violation> found;

    private ProcessJudge(ProcessHistory process, List<Violation> found) {
        this.process = process;
        this.found = found;
    }

    /** Returns all violations, at a time when every process should have ended. */
    static List<Violation> verdict(List<ProcessRow> rows, ProcessHistory.Shapes shapes) {
        List<Violation> found = new ArrayList<>();
        Set<Long> planned = new HashSet<>();
        for (ProcessHistory root : ProcessHistory.ofRoots(rows, shapes)) {
            root.family().forEach(member -> planned.add(member.id()));
            root.family().forEach(member -> new ProcessJudge(member, found).judge());
            new ProcessJudge(root, found).checkReason();
        }
        rows.stream()
                .map(ProcessRow::process)
                .distinct()
                .filter(id -> !planned.contains(id))
                .forEach(id -> found.add(violation("stray", id, "no decision has planned it")));
        return found;
    }

    static Violation violation(String rule, long process, Object detail) {
        return new Violation("process " + rule, ProcessStage.workflow(process) + ", " + detail);
    }

    private void rejectIf(boolean broken, String rule, Object detail) {
        if (broken) {
            found.add(violation(rule, process.id(), detail));
        }
    }

    private void judge() {
        checkRows();
        checkOrder();
        checkValues();
        checkSignals();
        process.rows(Event.CANCELLED).forEach(this::checkCancellation);
        if (process.state().isEmpty()) {
            rejectIf(!process.rows().isEmpty(), "unfinished", "it has no end");
            return;
        }
        rejectIf(
                process.hasSucceeded() && !process.hasRunAll(),
                "succeeded too early",
                "a planned step has no row");
        List<List<ProcessStage>> rounds = process.rounds();
        rounds.subList(0, rounds.size() - 1).forEach(this::checkKept);
        if (process.hasSucceeded() || isFinal(rounds.getLast())) {
            checkKept(rounds.getLast());
        } else {
            checkUndone(rounds.getLast());
        }
    }

    private void checkRows() {
        Set<List<Object>> seen = new HashSet<>();
        long end =
                process.rows(Event.ENDED).mapToLong(ProcessRow::seq).min().orElse(Long.MAX_VALUE);
        for (ProcessRow row :
                process.rows(Event.STEP, Event.UNDO, Event.PLAN, Event.ENDED).toList()) {
            rejectIf(!seen.add(List.of(row.event(), row.stage(), row.slot())), "doubled", row);
            if (row.event() != Event.ENDED) {
                rejectIf(!isPlanned(row), "stray", row);
                rejectIf(row.seq() > end, "changed after its end", row);
            }
        }
    }

    private boolean isPlanned(ProcessRow row) {
        if (row.stage() > process.stages().size()) {
            return false;
        }
        ProcessStage stage = process.stages().get(row.stage() - 1);
        if (row.event() == Event.PLAN) {
            return stage.link() != Link.LAST && !stage.planRefuses();
        }
        return stage.tasks().stream()
                .filter(task -> task.slot() == row.slot())
                .anyMatch(
                        task ->
                                row.event() == Event.STEP
                                        ? !task.refuses() && !process.isSkipped(task)
                                        : task.hasUndo()
                                                && process.row(Event.STEP, task)
                                                        .filter(step -> step.seq() < row.seq())
                                                        .isPresent());
    }

    /** The forward rows of a layer or of a planning step, and whether all of them are there. */
    private record Layer(List<ProcessRow> rows, boolean hasRun, boolean refuses) {}

    private List<Layer> layers() {
        List<Layer> layers = new ArrayList<>();
        for (ProcessStage stage : process.stages()) {
            for (List<Task> tasks : stage.layers()) {
                layers.add(
                        new Layer(
                                rowsOf(tasks, Event.STEP, Event.PLAN),
                                tasks.stream().allMatch(process::hasRun),
                                tasks.stream()
                                        .anyMatch(
                                                task ->
                                                        task.refuses()
                                                                && !process.isSkipped(task))));
            }
            Optional<ProcessRow> plan = process.plan(stage);
            layers.add(new Layer(plan.stream().toList(), plan.isPresent(), stage.planRefuses()));
        }
        return layers;
    }

    private List<ProcessRow> rowsOf(List<Task> tasks, Event... events) {
        return tasks.stream().flatMap(task -> process.rowsOf(task, events)).toList();
    }

    private static long latest(List<ProcessRow> rows, long otherwise) {
        return Math.max(otherwise, rows.stream().mapToLong(ProcessRow::seq).max().orElse(0));
    }

    private void checkOrder() {
        long latest = 0;
        boolean isDue = true;
        for (Layer layer : layers()) {
            for (ProcessRow row : layer.rows) {
                rejectIf(!isDue || row.seq() < latest, "out of order", row);
            }
            latest = latest(layer.rows, latest);
            isDue &= layer.hasRun;
        }
    }

    /* A sum and a join both have the sum of the results before them, since only one path runs. */
    private void checkValues() {
        for (ProcessStage stage : process.stages()) {
            for (int i = 1; i < stage.layers().size(); i++) {
                Task task = stage.layers().get(i).getFirst();
                if (task.action() == Action.SUM || task.action() == Action.JOIN) {
                    int sum =
                            rowsOf(stage.layers().get(i - 1), Event.STEP).stream()
                                    .mapToInt(ProcessRow::amount)
                                    .sum();
                    process.row(Event.STEP, task)
                            .ifPresent(row -> rejectIf(row.amount() != sum, "wrong value", row));
                }
            }
        }
    }

    /* The signal of a stage is sent only when the waits of all earlier stages have ended. */
    private void checkSignals() {
        Set<Integer> used = new HashSet<>();
        for (ProcessRow row : process.rows(Event.SIGNAL).toList()) {
            rejectIf(!used.add(row.amount()) || row.amount() != row.stage(), "wrong signal", row);
        }
        for (ProcessStage stage : process.stages()) {
            rejectIf(
                    stage.waits()
                            && (process.hasSucceeded() || process.plan(stage).isPresent())
                            && process.row(Event.SIGNAL, stage.number(), 0).isEmpty(),
                    "wait passed over",
                    "stage " + stage.number());
        }
        if (process.hasSucceeded()) {
            process.rows(Event.SIGNAL_REFUSED)
                    .forEach(row -> rejectIf(true, "signal refused", row));
        }
    }

    /*
     * A step that runs at a cancellation may finish, but its successors must not begin. A planning
     * step that was held ends after the cancellation, although its row is older.
     */
    private void checkCancellation(ProcessRow cancellation) {
        boolean isStopped = false;
        for (Layer layer : layers()) {
            if (isStopped && !layer.rows.isEmpty()) {
                rejectIf(true, "not stopped", layer.rows.getFirst());
                return;
            }
            isStopped |=
                    layer.rows.stream()
                            .anyMatch(
                                    row ->
                                            row.seq() > cancellation.seq()
                                                    || isHeldAt(row, cancellation));
        }
        int held = cancellation.stage();
        rejectIf(
                held > 0
                        && process.hasSucceeded()
                        && process.stages().stream()
                                .anyMatch(
                                        stage -> stage.number() > held && !stage.tasks().isEmpty()),
                "not stopped",
                "it has succeeded with steps after " + cancellation);
    }

    private boolean isHeldAt(ProcessRow row, ProcessRow cancellation) {
        return row.event() == Event.PLAN
                && row.process() == process.id()
                && row.stage() == cancellation.stage();
    }

    /*
     * The last round of a stopped process is final if only its repeat was left. The rows may not tell
     * whether a stop came just before that. Then either is right, and the rows show the choice.
     */
    private boolean isFinal(List<ProcessStage> round) {
        ProcessStage last = round.getLast();
        if (last.link() != Link.REPEAT || !last.tasks().stream().allMatch(process::hasRun)) {
            return false;
        }
        boolean wasPlanning = process.row(Event.CANCELLED, last.number(), 0).isPresent();
        boolean stoppedItself =
                process.id() == ProcessStage.root(process.id()) && !wasCancelled(process);
        return wasPlanning || stoppedItself || tasks(round).noneMatch(this::isUndone);
    }

    private boolean isUndone(Task task) {
        return task.action() == Action.CHILD
                ? !process.child(task).hasSucceeded()
                : process.row(Event.UNDO, task).isPresent();
    }

    private static boolean wasCancelled(ProcessHistory root) {
        return root.family().flatMap(member -> member.rows(Event.CANCELLING)).findAny().isPresent();
    }

    private static Stream<Task> tasks(List<ProcessStage> round) {
        return round.stream().flatMap(stage -> stage.tasks().stream());
    }

    private void checkKept(List<ProcessStage> round) {
        tasks(round)
                .forEach(
                        task ->
                                rejectIf(
                                        isUndone(task),
                                        task.action() == Action.CHILD
                                                ? "kept without its child"
                                                : "final step undone",
                                        task));
    }

    private void checkUndone(List<ProcessStage> round) {
        long latest = 0;
        for (ProcessStage stage : round.reversed()) {
            for (List<Task> layer : stage.layers().reversed()) {
                layer.forEach(this::checkUndone);
                List<ProcessRow> undone = rowsOf(layer, Event.UNDO);
                for (ProcessRow row : undone) {
                    rejectIf(row.seq() < latest, "undone out of order", row);
                }
                latest = latest(undone, latest);
            }
        }
    }

    private void checkUndone(Task task) {
        if (task.action() == Action.CHILD) {
            rejectIf(keepsUndoableWork(process.child(task)), "child stays done", task);
        } else {
            rejectIf(
                    task.hasUndo() && process.row(Event.STEP, task).isPresent() && !isUndone(task),
                    "undo missing",
                    task);
        }
    }

    private static boolean keepsUndoableWork(ProcessHistory child) {
        return child.hasSucceeded()
                && tasks(child.rounds().getLast())
                        .anyMatch(
                                task ->
                                        task.action() == Action.CHILD
                                                ? keepsUndoableWork(child.child(task))
                                                : task.hasUndo() && !child.isSkipped(task));
    }

    private void checkReason() {
        boolean refused =
                process.family()
                        .anyMatch(member -> new ProcessJudge(member, found).hasReachedRefusal());
        rejectIf(
                process.state().isPresent()
                        && !process.hasSucceeded()
                        && !wasCancelled(process)
                        && !refused,
                "stopped without a reason",
                process.state());
    }

    private boolean hasReachedRefusal() {
        return layers().stream()
                .filter(layer -> !layer.hasRun)
                .findFirst()
                .filter(Layer::refuses)
                .isPresent();
    }
}
