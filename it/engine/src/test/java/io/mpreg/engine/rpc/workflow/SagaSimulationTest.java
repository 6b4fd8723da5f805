package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.journal.SimJournal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Random sagas under random faults, by the rules of {@link SagaAudit}. */
class SagaSimulationTest {

    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String REQUESTS = "mpreg.rpc.replicated.calls";

    /** Longer than queues, topics and providers remember a key, and shorter than a result lasts. */
    private static final Duration OUTAGE = Duration.ofHours(3);

    private enum Fault {
        KILL,
        KILL_IN_A_WRITE,
        KILL_ALL,
        STOP,
        ISOLATE,
        CUT_ONE_WAY,
        PAUSE,
        UNDEPLOY,
        UNDEPLOY_ALL
    }

    @Test
    void sagasOutlastADiskThatStopsAtAnyOperation() {
        Map<String, Long> totals =
                SeedRun.all(
                        "sagas on one node",
                        12,
                        (seed, report) -> {
                            try (WorkflowSteps nodes = new WorkflowSteps(seed, Map.of(), "a")) {
                                SagaLab lab = new SagaLab(nodes);
                                for (int life = 0; life < 8; life++) {
                                    crash(lab);
                                }
                                lab.finish(report);
                            }
                        });
        assertVaried(totals);
    }

    private static void crash(SagaLab lab) {
        SimJournal journal = lab.nodes.journal("a");
        journal.crashAfter(lab.random.nextInt(120));
        lab.load(10_000, journal::crashed);
        // A node runs on for a while after its disk has failed.
        lab.nodes.pass(lab.random.nextBoolean() ? 0 : lab.random.nextInt(3_000));
        lab.nodes.crash("a");
        lab.nodes.pass(lab.random.nextInt(3) == 0 ? OUTAGE.toMillis() : 2_000);
        lab.nodes.launch("a");
        lab.nodes.pass(lab.random.nextInt(500));
        lab.deploy("a");
    }

    @Test
    void replicatedSagasOutlastKillsCutsPausesAndRedeployments() {
        Map<String, String> keys = Map.of("mpreg.queue.replicas", "3");
        Map<String, Long> totals =
                SeedRun.all(
                        "replicated sagas",
                        4,
                        (seed, report) -> {
                            try (WorkflowSteps nodes =
                                    new WorkflowSteps(seed, keys, "a", "b", "c")) {
                                SagaLab lab = new SagaLab(nodes);
                                for (int i = 0; i < 6; i++) {
                                    lab.load(1_000 + lab.random.nextInt(4_000), () -> false);
                                    strike(
                                            lab,
                                            Fault.values()[
                                                    lab.random.nextInt(Fault.values().length)]);
                                    lab.load(lab.random.nextInt(7_000), () -> false);
                                    repair(lab);
                                }
                                lab.finish(report);
                            }
                        });
        assertVaried(totals);
    }

    private static void strike(SagaLab lab, Fault fault) {
        WorkflowSteps nodes = lab.nodes;
        String any = NODES.get(lab.random.nextInt(NODES.size()));
        String victim =
                NODES.stream()
                        .filter(id -> nodes.node(id).queues().leaders().term(REQUESTS).isPresent())
                        .findFirst()
                        .filter(leader -> lab.random.nextInt(3) > 0)
                        .orElse(any);
        lab.faults.add(fault + " " + victim);
        switch (fault) {
            case KILL -> nodes.crash(victim);
            case KILL_IN_A_WRITE -> {
                boolean[] dead = {false};
                nodes.disks()
                        .replicas
                        .get(victim)
                        .losePowerAfter(
                                lab.random.nextInt(40),
                                () -> {
                                    dead[0] = true;
                                    nodes.network().kill(victim);
                                });
                lab.load(2_000, () -> dead[0]);
                nodes.crash(victim);
            }
            case KILL_ALL -> {
                NODES.forEach(nodes::crash);
                nodes.pass(OUTAGE.toMillis());
            }
            case STOP -> nodes.stop(victim);
            case ISOLATE -> nodes.network().isolate(victim);
            case CUT_ONE_WAY -> nodes.network().cutOneWay(victim, any);
            case PAUSE -> lab.pause(victim);
            case UNDEPLOY -> lab.undeploy(victim);
            case UNDEPLOY_ALL -> NODES.forEach(lab::undeploy);
        }
    }

    private static void repair(SagaLab lab) {
        lab.resume();
        lab.nodes.network().heal();
        NODES.stream().filter(id -> !lab.nodes.running().contains(id)).forEach(lab.nodes::launch);
        lab.nodes.pass(lab.random.nextInt(2_000));
        NODES.forEach(lab::deploy);
    }

    private static void assertVaried(Map<String, Long> totals) {
        assertThat(totals).containsKeys("SUCCEEDED", "COMPENSATED", "CANCELLED");
        assertThat(totals.get("undone")).isPositive();
    }
}
