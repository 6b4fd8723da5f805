package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A random graph, with the behaviour of its functions and the record of their runs. */
final class RandomSaga {

    /** The queue that gets the announcements, directly or by {@link #TOPIC}. */
    static final String ENDS = "ends";

    static final String TOPIC = "sagas.ended";

    /** A command. Each run that succeeds has its own value. */
    static final class Step {
        final String name;
        final List<Step> arguments = new ArrayList<>();
        final Set<Step> ancestors = new LinkedHashSet<>();
        boolean compensated;
        boolean failsForGood;
        int failuresLeft;
        int undoFailuresLeft;
        int millis;

        int runs;
        boolean tookEffect;
        boolean undoBegun;
        boolean undone;

        /** Whether its outcome is stored, as a later call or a status has shown. */
        boolean settled;

        /** The value that later calls have got; 0 before the first. */
        int seenValue;

        Step(String name) {
            this.name = name;
        }
    }

    final String id;
    final List<Step> steps = new ArrayList<>();
    final RpcRequest request;

    boolean confirmed;
    boolean cancelTried;
    boolean cancelled;
    int acknowledgedEnds;
    Optional<String> announced = Optional.empty();

    RandomSaga(String id, Random random) {
        this.id = id;
        List<Command> commands = new ArrayList<>();
        boolean undoes = random.nextInt(6) > 0;
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            commands.add(command(random, undoes));
        }
        RpcRequest plain = RpcRequest.of(commands).requestId(id);
        request =
                switch (random.nextInt(5)) {
                    case 0 -> plain;
                    case 1, 2 -> plain.onEnd(EndTarget.queue(ENDS));
                    default -> plain.onEnd(EndTarget.topic(TOPIC));
                };
    }

    private Command command(Random random, boolean undoes) {
        Step step = new Step("c" + steps.size());
        List<Step> before = steps.stream().filter(any -> random.nextBoolean()).toList();
        for (Step earlier : before) {
            step.ancestors.add(earlier);
            step.ancestors.addAll(earlier.ancestors);
            if (random.nextInt(4) > 0) {
                step.arguments.add(earlier);
            }
        }
        steps.add(step);
        step.millis = random.nextBoolean() ? 0 : random.nextInt(1_500);
        step.failsForGood = random.nextInt(8) == 0;
        Command command =
                Command.of(
                        step.name,
                        "do",
                        step.arguments.stream().map(one -> Ref.to(one.name)).toArray());
        for (Step earlier : before) {
            command = step.arguments.contains(earlier) ? command : command.follows(earlier.name);
        }
        if (random.nextInt(3) == 0) {
            step.failuresLeft = random.nextInt(3);
            command =
                    command.retry(
                            Retry.attempts(3).backoff(Duration.ofMillis(random.nextInt(1_500))));
        }
        if (random.nextInt(6) == 0) {
            command = command.delay(Duration.ofMillis(random.nextInt(3_000)));
        }
        step.compensated = undoes && random.nextInt(5) > 0;
        step.undoFailuresLeft = random.nextInt(4) == 0 ? 2 : 0;
        return step.compensated ? command.compensate("undo", Ref.to(step.name)) : command;
    }

    Step step(String name) {
        return steps.get(Integer.parseInt(name.substring(1)));
    }

    boolean hasCompensations() {
        return steps.stream().anyMatch(step -> step.compensated);
    }

    boolean fails() {
        return steps.stream().anyMatch(step -> step.failsForGood);
    }
}
