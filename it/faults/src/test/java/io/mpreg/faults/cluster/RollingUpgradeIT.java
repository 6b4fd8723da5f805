package io.mpreg.faults.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.mpreg.bench.Await;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Build;
import io.mpreg.faults.load.FunctionFlow;
import io.mpreg.faults.load.NameFlow;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.faults.tier.FaultTier;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.nio.file.Path;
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
            DeliveryAudit audit = new DeliveryAudit();
            FunctionFlow functions = new FunctionFlow(audit);
            try (FaultRun run = new FaultRun(rig, 9, seed(), audit, List.of(functions))) {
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
                functions.collect(first);
                FaultsWorkload.judge(run, lines, Map.of("seed", seed()));
            }
            assertRefusesTheLastRelease(rig, rig.nodes().get(0));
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
            if (!outdated.contains(node)) {
                awaitLevel(
                        node,
                        outdated.isEmpty() ? versions.get(node.id()) : lastRelease(),
                        outdated);
            }
        }
        lines.progress(
                "%s: %s, %d confirmed"
                        .formatted(
                                run.phase(),
                                versionsSeenBy(rig.nodes().get(0)),
                                run.findings().confirmed()));
    }

    /* The level never falls, so this wait also fails for a level that has risen too early. */
    private static void awaitLevel(RigNode node, String version, List<RigNode> outdated)
            throws InterruptedException {
        String level = levelOf(version);
        List<String> holders = outdated.stream().map(RigNode::id).sorted().toList();
        Await.until(
                () ->
                        "the level %s, held by %s, in %s"
                                .formatted(level, holders, node.probe().registry().fields()),
                () -> {
                    Fields registry = node.probe().registry();
                    return registry.text("level").equals(level)
                            && registry.texts("heldBackBy").equals(holders);
                });
    }

    private void assertRefusesTheLastRelease(Rig rig, RigNode node)
            throws IOException, InterruptedException {
        rig.wipe(List.of(node));
        rig.awaitExclusion(node, rig.others(node));
        rig.deploy(node, Optional.of(old));
        rig.start(node);

        String refusal = "node '%s' runs release %s".formatted(node, levelOf(lastRelease()));
        for (RigNode witness : rig.nodes()) {
            Path log = witness.spec().log();
            Await.until(
                    () -> "\"" + refusal + "\" in " + log,
                    () -> contentOf(log.toFile(), ISO_8859_1).contains(refusal));
        }
        assertThat(versionsSeenBy(node)).isEqualTo(Map.of(node.id(), lastRelease()));
        rig.awaitCurrent(rig.others(node));
        assertThat(rig.others(node))
                .flatMap(other -> other.probe().members())
                .doesNotContain(node.id());
    }

    private static String levelOf(String version) {
        return version.substring(0, version.lastIndexOf('.'));
    }

    private static Map<String, String> versionsSeenBy(RigNode node) {
        return node.ask("cluster.members", Map.of()).objects("members").stream()
                .collect(
                        Collectors.toMap(
                                member -> member.text("node"), member -> member.text("version")));
    }
}
