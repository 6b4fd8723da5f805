package io.mpreg.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Build;
import io.mpreg.faults.load.NameFlow;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.tier.FaultTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Three nodes of the last release get this build one by one, under all flows of the recorded loads.
 * Their federated cluster stays on the last release.
 */
class RollingUpgradeIT extends FaultTier {
    /** The messages that each mixture of releases must confirm once it is whole. */
    private static final int MESSAGES = 500;

    private final Lines lines = lines("upgrade");
    private final Build old = Build.ofEar(lastReleaseEar());

    @Test
    void oldAndNewNodesKeepEveryGuaranteeTogether() throws Exception {
        RigPlan plan = RigPlan.of("rolling", options(Set.of())).withFederation(true);
        try (Rig rig = new Rig(ROOT, NameFlow.replicating(plan))) {
            rig.archiveClasses();
            rig.beginWith(old);
            rig.deploy(rig.far().orElseThrow(), Optional.of(old));
            try (FaultRun run = new FaultRun(rig, 9, seed())) {
                RigNode first = rig.nodes().get(seed() % plan.nodes());
                RigNode second = rig.next(first);
                RigNode third = rig.next(second);
                run.start();
                assertServes(rig, run, List.of(first, second, third));

                run.round(Fault.STOP, first, Duration.ZERO);
                assertServes(rig, run, List.of(second, third));
                run.round(Fault.STOP, second, Duration.ZERO);
                assertServes(rig, run, List.of(third));

                // Only new nodes run for a while, and they must let the old one return.
                run.round(Fault.KILL, third, Duration.ZERO);
                assertServes(rig, run, List.of(third));

                run.round(Fault.STOP, third, Duration.ZERO);
                assertServes(rig, run, List.of());
                FaultsWorkload.judge(run, lines, Map.of("seed", seed()));
            }
        }
    }

    /** Asserts that the cluster carries the load while exactly some of its members are old. */
    private void assertServes(Rig rig, FaultRun run, List<RigNode> outdated)
            throws InterruptedException {
        long before = run.findings().confirmed();
        while (run.findings().confirmed() < before + MESSAGES) {
            run.awaitTraffic();
        }
        for (RigNode node : rig.nodes()) {
            Map<String, String> versions = versionsSeenBy(node);
            assertThat(versions).hasSameSizeAs(rig.nodes());
            assertThat(rig.nodes())
                    .filteredOn(member -> lastRelease().equals(versions.get(member.id())))
                    .as("the old nodes, as %s sees them: %s", node, versions)
                    .hasSameElementsAs(outdated);
        }
        lines.progress(
                "%s: %s, %d confirmed"
                        .formatted(
                                run.phase(),
                                versionsSeenBy(rig.nodes().get(0)),
                                run.findings().confirmed()));
    }

    private static Map<String, String> versionsSeenBy(RigNode node) {
        return node.ask("cluster.members", Map.of()).objects("members").stream()
                .collect(
                        Collectors.toMap(
                                member -> member.text("node"), member -> member.text("version")));
    }
}
