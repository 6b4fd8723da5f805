package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * The ends of the workflows for which later steps of one workflow will wait. A result may expire
 * before such a step is reached, so each is watched from the start, and its end is stored as a
 * fact. Announcements may get lost, so it also looks several times within the life of a result.
 *
 * <p><b>Threads.</b> All methods run on the serial executor of its activation.
 */
final class AwaitedEnds {
    private static final int LOOKS_PER_RESULT = 24;
    private static final long MIN_PAUSE_MS = 1_000;

    private final WorkflowServices services;
    private final WorkflowHandle resident;
    private final History history;
    private final ClientContext author;
    private final Runnable hurry;
    private final Consumer<Fact.OtherEnd> found;

    /** The workflows whose end this activation has had stored. */
    private final Set<String> stored = new HashSet<>();

    private long lookAt = Long.MIN_VALUE;

    /**
     * Creates the watch.
     *
     * @param hurry ends the pause of the workflow
     * @param found passes an end to the workflow's present or next activation, from any thread
     */
    AwaitedEnds(
            WorkflowServices services,
            WorkflowHandle resident,
            History history,
            ClientContext author,
            Runnable hurry,
            Consumer<Fact.OtherEnd> found) {
        this.services = services;
        this.resident = resident;
        this.history = history;
        this.author = author;
        this.hurry = hurry;
        this.found = found;
    }

    /** Lets the next look come at once, because a workflow has been announced. */
    void lookAgain() {
        lookAt = Long.MIN_VALUE;
    }

    /**
     * Looks at the awaited workflows if that is due, and returns the time of the next look.
     *
     * @param isBusy tells the steps that are being tried, and so look by themselves
     */
    long look(long now, IntPredicate isBusy) {
        if (now >= lookAt) {
            List<String> open =
                    history.graph.commands().stream()
                            .filter(
                                    step ->
                                            step.command()
                                                    .function()
                                                    .equals(WorkflowFunctions.AWAIT))
                            .filter(step -> isAhead(step.index()) && !isBusy.test(step.index()))
                            .flatMap(step -> target(history.edited(step)).stream())
                            .filter(id -> history.endOf(id).isEmpty() && !stored.contains(id))
                            .distinct()
                            .toList();
            long pause = services.settings().resultTime().toMillis() / LOOKS_PER_RESULT;
            lookAt = open.isEmpty() ? Waits.NEVER : now + Math.max(MIN_PAUSE_MS, pause);
            open.forEach(this::ask);
        }
        return lookAt;
    }

    private boolean isAhead(int step) {
        return history.outcome(step) == null && history.pause(step) == null;
    }

    /* An id that an earlier step yields is not known yet. */
    private static Optional<String> target(CommandPlan step) {
        return !step.args().isEmpty() && step.args().get(0) instanceof Template.Constant id
                ? BuiltInSteps.name(id.payload())
                : Optional.empty();
    }

    /* The next look repeats a question that fails. */
    private void ask(String id) {
        services.expectations().add(id, resident, hurry);
        var unused =
                services.peers()
                        .thenCompose(peers -> peers.watchAhead(id, author))
                        .thenAccept(
                                state ->
                                        state.filter(WorkflowState::isFinal)
                                                .map(end -> new Fact.OtherEnd(id, end))
                                                .ifPresent(found));
    }

    /** Returns whether an end is new, and counts it as stored from now on. */
    boolean isNew(Fact.OtherEnd end) {
        return history.endOf(end.workflow()).isEmpty() && stored.add(end.workflow());
    }
}
