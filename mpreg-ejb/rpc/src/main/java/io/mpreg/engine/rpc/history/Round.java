package io.mpreg.engine.rpc.history;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.rpc.StagePlan;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The stages of a workflow since its start or its last {@code repeat}. Their steps are one graph,
 * to which each stage appends. Immutable.
 *
 * @param past all that it keeps of earlier rounds
 * @param stages at least one
 * @param commands those of all its stages
 * @param planBytes the size of its plans
 * @param withoutWait the number of stages in a row before the last that have not waited
 */
public record Round(
        Fact.Past past,
        List<Part> stages,
        List<Command> commands,
        long planBytes,
        int withoutWait) {

    /** The number of earlier stages that a workflow shows. */
    private static final int TRAIL = 10;

    private static final int SHOWN_STEPS = 5;

    /** The number of signals of earlier rounds that are known when they come again. */
    private static final int SIGNALS = 100;

    private static final int MARK_LENGTH = 20;

    /** A stage, with the indexes of its first command and after its last. */
    public record Part(int number, long begunAt, int from, int to) {}

    /** Returns the first stage of a workflow. */
    public static Round first(StoredCall call) {
        List<Command> commands = call.request().commands();
        return new Round(
                new Fact.Past(1, call.since(), 0, List.of(), List.of()),
                List.of(new Part(1, call.since(), 0, commands.size())),
                commands,
                0,
                0);
    }

    /** Returns the round of a further stage, which is this one or a new one. */
    public Round and(Fact.Stage stage, List<Command> planned, int bytes) {
        boolean continues = stage.round().isEmpty();
        List<Command> all = new ArrayList<>(continues ? commands : List.of());
        List<Part> parts = new ArrayList<>(continues ? stages : List.of());
        parts.add(
                new Part(
                        stage.number(),
                        stage.planned().at(),
                        all.size(),
                        all.size() + planned.size()));
        all.addAll(planned);
        return new Round(
                stage.round().orElse(past),
                parts,
                all,
                bytes + (continues ? planBytes : 0),
                stage.withoutWait());
    }

    public int number() {
        return past.number();
    }

    public long begunAt() {
        return stages.getFirst().begunAt;
    }

    public Part present() {
        return stages.getLast();
    }

    /** Returns whether the workflow has, or has had, a planning step. */
    public boolean isStaged() {
        return present().number > 1 || (!commands.isEmpty() && StagePlan.plans(commands.getLast()));
    }

    /** Returns a stage; empty if it is not of this round. */
    public Optional<Part> stage(int number) {
        int index = number - stages.getFirst().number;
        return index >= 0 && index < stages.size()
                ? Optional.of(stages.get(index))
                : Optional.empty();
    }

    /** Returns the latest stages before an index of this round's. */
    List<WorkflowStages.Summary> trail(int end) {
        List<WorkflowStages.Summary> all = new ArrayList<>(past.trail());
        latest(stages.subList(0, end), TRAIL).forEach(stage -> all.add(summary(stage)));
        return latest(all, TRAIL);
    }

    WorkflowStages.Summary summary(Part stage) {
        List<Command> steps = commands.subList(stage.from, stage.to);
        return summary(
                stage.number,
                number(),
                stage.begunAt,
                steps.stream().map(Command::name).toList(),
                steps.stream().filter(StagePlan::plans).map(Command::name).findAny());
    }

    /** Describes a workflow without stages, a parent or children. */
    public static WorkflowStages single(WorkflowStatus status) {
        return new WorkflowStages(
                List.of(),
                summary(
                        1,
                        1,
                        status.info().submittedAt().toEpochMilli(),
                        status.steps().stream().map(WorkflowStatus.Step::name).toList(),
                        Optional.empty()),
                Optional.empty(),
                List.of(),
                false);
    }

    private static WorkflowStages.Summary summary(
            int stage, int round, long begunAt, List<String> steps, Optional<String> planningStep) {
        List<String> shown = steps;
        if (steps.size() > SHOWN_STEPS) {
            shown = new ArrayList<>(steps.subList(0, SHOWN_STEPS - 1));
            shown.add(steps.getLast());
        }
        return new WorkflowStages.Summary(
                stage, round, Instant.ofEpochMilli(begunAt), steps.size(), shown, planningStep);
    }

    /**
     * Returns all that the next round keeps.
     *
     * @param signals the marks of those that this round has taken, in their order
     */
    public Fact.Past end(long earliest, long progress, List<String> signals) {
        List<String> all = new ArrayList<>(past.signals());
        all.addAll(signals);
        return new Fact.Past(
                number() + 1, earliest, progress, latest(all, SIGNALS), trail(stages.size()));
    }

    private static <T> List<T> latest(List<T> all, int count) {
        return List.copyOf(all.subList(Math.max(0, all.size() - count), all.size()));
    }

    /** Returns a digest of a signal's name and id, which has the same small size for all. */
    public static String signalMark(String name, String id) {
        return Sha256.hex((name + " " + id).getBytes(StandardCharsets.UTF_8))
                .substring(0, MARK_LENGTH);
    }
}
