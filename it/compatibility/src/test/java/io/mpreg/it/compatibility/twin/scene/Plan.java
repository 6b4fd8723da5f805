package io.mpreg.it.compatibility.twin.scene;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.it.compatibility.twin.program.Dice;
import io.mpreg.it.compatibility.twin.program.Job;
import io.mpreg.it.compatibility.twin.program.Job.Conduct;
import io.mpreg.it.compatibility.twin.program.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * A random workflow of the {@link WorkflowScene}: steps, a wait among them, and its readable form.
 */
record Plan(RpcRequest request, String text) {

    static Plan choose(Script script, String id, Ref awaited) {
        Dice dice = script.dice();
        List<Command> commands = new ArrayList<>();
        StringJoiner text = new StringJoiner(", ", id + ": ", "");
        int steps = dice.between(1, 3);
        int waitBefore = dice.between(0, steps);
        for (int i = 0; i < steps; i++) {
            if (i == waitBefore) {
                Duration limit = dice.timer();
                commands.add(Command.of("wait", "steps.take", awaited.within(limit)));
                text.add("wait " + limit);
            }
            String name = id + "-" + i;
            Job job =
                    script.setup().isCalm() && dice.chance(3)
                            ? new Job(name, Conduct.IS_SLOW_ONCE)
                            : Job.choose(dice, name, 30);
            Command step = Command.of("step" + i, "steps.run", job);
            String options = "";
            if (dice.chance(50)) {
                Job undo = new Job(name, dice.oneOf(Conduct.WORKS, Conduct.FAILS_TWICE));
                step = step.compensate("steps.undo", undo);
                options += " undo=" + undo.conduct();
            }
            if (dice.chance(40)) {
                int attempts = dice.between(2, 3);
                step = step.retry(Retry.attempts(attempts));
                options += " attempts=" + attempts;
            }
            if (dice.chance(20)) {
                Duration delay = dice.timer();
                step = step.delay(delay);
                options += " delay=" + delay;
            }
            if (i > 0 && dice.chance(20)) {
                String wanted = id + "-" + dice.between(0, 1);
                step = step.when(Ref.to("step0"), EventDependency.Operator.EQUALS, wanted);
                options += " when step0=" + wanted;
            }
            commands.add(step);
            text.add(job.conduct() + options);
        }
        return new Plan(request(id, commands.toArray(Command[]::new)), text.toString());
    }

    /** Returns a workflow with one step, whose delay keeps it from racing with a cancellation. */
    static Plan delayed(String id, Conduct conduct) {
        Command step =
                Command.of("step0", "steps.run", new Job(id, conduct))
                        .retry(Retry.attempts(3))
                        .delay(Duration.ofSeconds(45));
        return new Plan(request(id, step), id + ": " + conduct + " attempts=3 delay=PT45S");
    }

    private static RpcRequest request(String id, Command... commands) {
        return RpcRequest.inOrder(commands)
                .requestId(id)
                .kind("twin")
                .onEnd(EndTarget.queue("ended"));
    }

    @Override
    public String toString() {
        return text;
    }
}
