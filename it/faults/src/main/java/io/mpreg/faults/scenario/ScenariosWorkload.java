package io.mpreg.faults.scenario;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.rig.RigPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A check: scripted scenarios on real servers. */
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

    public ScenariosWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        RigPlan plan = RigPlan.of("scenario", options);
        List<Scenario> scenarios = chosen(options, plan);
        List<String> failed = new ArrayList<>();
        try (SharedCluster cluster = new SharedCluster(root, plan, lines)) {
            for (Scenario scenario : scenarios) {
                cluster.play(scenario).ifPresent(failed::add);
            }
        }
        Map<String, ?> settings = Map.of("on", plan.on(), "nodes", plan.nodes());
        lines.result("scenarios", Series.of(scenarios.size()), settings);
        lines.result("failed", Series.of(failed.size()), settings);
        if (!failed.isEmpty()) {
            throw new IllegalStateException("scenarios have failed: " + failed);
        }
    }

    /** Returns the scenarios that the options select, in the order of their play. */
    static List<Scenario> chosen(Options options, RigPlan plan) {
        List<String> names =
                options.quick() && !options.settings().containsKey("only")
                        ? QUICK
                        : options.choices(
                                "only", ALL.stream().map(Scenario::name).toArray(String[]::new));
        boolean anySize = !options.settings().containsKey("nodes");
        List<Scenario> chosen =
                ALL.stream()
                        .filter(one -> names.contains(one.name()))
                        .filter(one -> anySize || one.sizeNear(plan.nodes()) == plan.nodes())
                        .toList();
        if (chosen.isEmpty()) {
            throw new UsageException("none of " + names + " fits " + plan.nodes() + " nodes");
        }
        return chosen;
    }
}
