package io.mpreg.faults.scenario;

import io.mpreg.bench.report.Lines;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigPlan;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The servers of scenarios that follow each other, which are kept while they are intact and fit.
 */
final class SharedCluster implements Closeable {
    private final Path root;
    private final RigPlan wanted;
    private final Lines lines;
    private @Nullable Running running;

    private record Running(RigPlan plan, Rig rig) {}

    SharedCluster(Path root, RigPlan wanted, Lines lines) {
        this.root = root;
        this.wanted = wanted;
        this.lines = lines;
    }

    /** Plays a scenario, and returns the reason if it has failed. */
    Optional<String> play(Scenario scenario) throws IOException, InterruptedException {
        boolean intact = false;
        try {
            Rig rig = rigOf(scenario.plan(wanted));
            lines.progress(scenario.name());
            Scenario.Steps steps =
                    stage -> {
                        scenario.steps().play(stage);
                        if (!scenario.lasting()) {
                            rig.makeWhole();
                        }
                    };
            Optional<String> failure = Stage.judge(root, rig, scenario.name(), steps, lines);
            intact = failure.isEmpty() && !scenario.lasting();
            return failure;
        } finally {
            if (!intact) {
                close();
            }
        }
    }

    private Rig rigOf(RigPlan plan) throws IOException, InterruptedException {
        if (running == null || !running.plan.equals(plan)) {
            close();
            lines.progress("starting " + plan.nodes() + " nodes on " + plan.on());
            running = new Running(plan, new Rig(root, plan));
            running.rig.makeWhole();
        }
        return running.rig;
    }

    @Override
    public void close() throws IOException {
        if (running != null) {
            Rig rig = running.rig;
            running = null;
            rig.close();
        }
    }
}
