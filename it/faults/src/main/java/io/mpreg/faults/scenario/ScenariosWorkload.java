package io.mpreg.faults.scenario;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A check: scripted scenarios on real servers, which share a cluster as long as it is intact. */
public final class ScenariosWorkload implements Workload {
    private static final List<Scenario> ALL =
            Stream.of(
                            MoveScenarios.ALL,
                            AbsenceScenarios.ALL,
                            MajorityScenarios.ALL,
                            AnyTwoScenarios.ALL,
                            FederationScenarios.ALL)
                    .flatMap(List::stream)
                    .toList();
    private static final List<String> QUICK = List.of("pause-new-leader", "restarted-publisher");

    private final Path root;
    private final List<String> failed = new ArrayList<>();

    public ScenariosWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        RigPlan plan = RigPlan.of("scenario", options);
        List<String> names =
                options.quick() && !options.settings().containsKey("only")
                        ? QUICK
                        : options.choices(
                                "only", ALL.stream().map(Scenario::name).toArray(String[]::new));
        boolean anySize = !options.settings().containsKey("nodes");
        Deque<Scenario> waiting = new ArrayDeque<>();
        ALL.stream()
                .filter(one -> names.contains(one.name()))
                .filter(one -> anySize || one.sizeNear(plan.nodes()) == plan.nodes())
                .forEach(waiting::add);
        if (waiting.isEmpty()) {
            throw new UsageException("none of " + names + " fits " + plan.nodes() + " nodes");
        }
        int count = waiting.size();
        while (!waiting.isEmpty()) {
            playOnOneCluster(waiting, plan, lines);
        }
        Map<String, ?> settings = Map.of("on", plan.on(), "nodes", plan.nodes());
        lines.result("scenarios", Series.of(count), settings);
        lines.result("failed", Series.of(failed.size()), settings);
        if (!failed.isEmpty()) {
            throw new IllegalStateException("scenarios have failed: " + failed);
        }
    }

    /** Plays the next scenarios until one needs another cluster. */
    private void playOnOneCluster(Deque<Scenario> waiting, RigPlan plan, Lines lines)
            throws IOException, InterruptedException {
        RigPlan own = waiting.element().plan(plan);
        try (Rig rig = new Rig(root, own)) {
            lines.progress("starting " + own.nodes() + " nodes on " + plan.on());
            rig.makeWhole();
            Scenario scenario;
            do {
                scenario = waiting.remove();
                lines.progress(scenario.name());
                if (!Stage.judge(root, rig, scenario.name(), scenario.steps(), lines)) {
                    failed.add(scenario.name());
                    lines.progress("its logs are in " + rig.keepLogs(scenario.name()));
                }
            } while (!scenario.lasting()
                    && !waiting.isEmpty()
                    && waiting.element().plan(plan).equals(own)
                    && recovers(rig, scenario, lines));
        }
    }

    private boolean recovers(Rig rig, Scenario scenario, Lines lines) throws InterruptedException {
        try {
            rig.makeWhole();
            return true;
        } catch (IOException | IllegalStateException e) {
            lines.verdict(scenario.name(), false, "no whole cluster afterwards: " + e.getMessage());
            if (!failed.contains(scenario.name())) {
                failed.add(scenario.name());
            }
            return false;
        }
    }
}
