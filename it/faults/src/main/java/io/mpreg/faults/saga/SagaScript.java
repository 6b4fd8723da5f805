package io.mpreg.faults.saga;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.faults.saga.steps.StepFunctions;
import io.mpreg.history.SagaAudit.Step;
import io.mpreg.history.SagaEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * A random saga, and the course that it must take.
 *
 * @param steps its graph, with the event as a step
 * @param awaitsEvent whether a step waits for a message on {@link #topic}
 */
record SagaScript(
        String id, RpcRequest request, List<Step> steps, boolean succeeds, boolean awaitsEvent) {

    /** The name of the queue of the ends, and of a topic that is bound to it. */
    static final String ENDS = "saga.ends";

    /** The name of the event. */
    static final String PAID = "paid";

    private static final List<Step> CHAIN =
            List.of(step("reserve"), step("charge", "reserve"), step("ship", "charge"));

    /** One branch may run while the other fails. */
    private static final List<Step> DIAMOND =
            List.of(
                    step("reserve"),
                    step("charge", "reserve"),
                    step("pack", "reserve"),
                    step("ship", "charge", "pack"));

    private static final double DIAMOND_SHARE = 0.3;
    private static final double FAILING_SHARE = 0.4;
    private static final double WAITING_SHARE = 0.15;
    private static final double FLAKY_SHARE = 0.15;
    private static final double TOPIC_SHARE = 0.2;
    private static final double SLOW_SHARE = 0.02;
    private static final int BRIEF_MS = 100;
    private static final int SLOW_MS = 1_000;
    private static final int MAX_DELAY_MS = 5_000;
    private static final int MAX_FAILURES = 3;

    /** Longer than any fault, so that only the script makes a step fail. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private static Step step(String name, String... dependsOn) {
        return new Step(name, List.of(dependsOn), true);
    }

    static SagaScript draw(String id, Random random) {
        List<Step> graph = random.nextDouble() < DIAMOND_SHARE ? DIAMOND : CHAIN;
        int failing = drawIndex(random, FAILING_SHARE, graph.size());
        int awaiting = drawIndex(random, WAITING_SHARE, graph.size());
        int delayed = drawIndex(random, WAITING_SHARE, graph.size());
        String function = random.nextBoolean() ? StepFunctions.PLAIN : StepFunctions.IDEMPOTENT;
        List<Step> steps = new ArrayList<>();
        List<Command> commands = new ArrayList<>();
        for (int i = 0; i < graph.size(); i++) {
            List<String> inputs = new ArrayList<>(graph.get(i).dependsOn());
            if (i == awaiting) {
                inputs.add(PAID);
                steps.add(new Step(PAID, List.of(), false));
            }
            Step step = new Step(graph.get(i).name(), inputs, true);
            Command command = command(step, function, i == failing, random);
            if (i == awaiting) {
                command =
                        command.after(
                                EventDependency.on(
                                                PAID,
                                                EventDependency.Type.PUBSUB_MESSAGE,
                                                topic(id))
                                        .timeout(TIMEOUT));
            }
            if (i == delayed) {
                command = command.delay(Duration.ofMillis(1L + random.nextInt(MAX_DELAY_MS)));
            }
            steps.add(step);
            commands.add(command);
        }
        EndTarget end =
                random.nextDouble() < TOPIC_SHARE ? EndTarget.topic(ENDS) : EndTarget.queue(ENDS);
        return new SagaScript(
                id,
                RpcRequest.of(commands).requestId(id).timeout(TIMEOUT).onEnd(end),
                steps,
                failing < 0,
                awaiting >= 0);
    }

    /** Returns the topic of a saga's event. */
    static String topic(String id) {
        return "saga.paid." + id;
    }

    /** Returns an index for a share of the draws, and -1 for the others. */
    private static int drawIndex(Random random, double share, int size) {
        return random.nextDouble() < share ? random.nextInt(size) : -1;
    }

    /* No attempt is spare, so a fault that costs one changes the end. */
    private static Command command(Step step, String function, boolean fails, Random random) {
        int failures = drawFailures(random);
        int attempts = failures + 1;
        if (fails) {
            // A lost outcome repeats a run, so the failures must outlast the attempts by far.
            failures = random.nextBoolean() ? StepFunctions.BROKEN : Integer.MAX_VALUE;
            attempts = MAX_FAILURES;
        }
        Command command =
                Command.of(
                                step.name(),
                                function,
                                step.name(),
                                drawMillis(random),
                                failures,
                                references(step.dependsOn()))
                        .timeout(TIMEOUT)
                        .compensate(
                                function,
                                step.name() + SagaEntry.UNDO,
                                drawMillis(random),
                                drawFailures(random),
                                references(List.of(step.name())));
        return attempts == 1
                ? command
                : command.retry(Retry.attempts(attempts).on(IOException.class));
    }

    private static Map<String, Ref> references(List<String> names) {
        return names.stream().collect(Collectors.toMap(name -> name, Ref::to));
    }

    private static int drawFailures(Random random) {
        return 1 + drawIndex(random, FLAKY_SHARE, MAX_FAILURES);
    }

    private static int drawMillis(Random random) {
        return random.nextDouble() < SLOW_SHARE ? SLOW_MS : random.nextInt(BRIEF_MS);
    }
}
