package io.mpreg.engine.schedule;

import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Schedules that fire twice a second on three nodes with different clocks, through random faults.
 */
@Tag("slow")
class ScheduleSimulationTest {

    private static final int SEEDS = 4;
    private static final int FAULTS = 6;

    private enum Fault {
        RESTART,
        KILL,
        CUT,
        PAUSE,
        KILL_ALL
    }

    @Test
    void eachDueTimeIsOneMessage() {
        SeedRun.all(
                "schedules",
                SEEDS,
                (seed, report) -> {
                    try (Run run = new Run(seed)) {
                        for (int i = 0; i < FAULTS; i++) {
                            run.inject(Fault.values()[(int) ((seed + i) % Fault.values().length)]);
                        }
                        run.load.check(report::count);
                        report.count("faults", FAULTS);
                    }
                });
    }

    private static final class Run implements AutoCloseable {
        private final SimulatedNodes nodes;
        private final SplittableRandom random;
        private final ScheduleLoad load;

        Run(long seed) {
            random = new SplittableRandom(seed);
            Map<String, String> keys =
                    Map.of(
                            "mpreg.node.cluster", "lab",
                            "mpreg.monitor.capacity", "2000",
                            "mpreg.pubsub.dedupe-window", "1ms");
            nodes =
                    new SimulatedNodes(
                            seed, keys, new NodeDisks(NodeDisks.Queues.HEAP, 1 << 20, seed));
            OwnerSteps.IDS.forEach(this::launch);
            nodes.pass(100);
            nodes.settle();

            load = new ScheduleLoad(nodes, this::anyNode, 1);
            OwnerSteps.IDS.forEach(load::attach);
        }

        private String anyNode() {
            return OwnerSteps.IDS.get(random.nextInt(3));
        }

        private void launch(String id) {
            nodes.launch(id, Duration.ofMillis(random.nextInt(3_000)));
        }

        /** Strikes mostly the leader, just after a queue has finished a message. */
        void inject(Fault fault) {
            nodes.pass(1_000);
            String leader = nodes.node("a").registry().orElseThrow().status().leader().orElse("a");
            String victim = random.nextInt(4) > 0 ? leader : anyNode();
            int before = load.acknowledgements();
            for (int i = 0; i < 2 * ScheduleLoad.EVERY && load.acknowledgements() == before; i++) {
                nodes.pass(1);
            }
            nodes.pass(random.nextInt(10));
            List<String> down =
                    fault == Fault.KILL_ALL
                            ? OwnerSteps.IDS
                            : fault == Fault.KILL || fault == Fault.RESTART
                                    ? List.of(victim)
                                    : List.of();
            switch (fault) {
                case RESTART -> nodes.stop(victim);
                case CUT -> nodes.network().isolate(victim);
                case PAUSE -> nodes.network().pause(victim);
                case KILL, KILL_ALL -> {
                    down.forEach(nodes.network()::kill);
                    down.forEach(nodes::kill);
                }
            }
            nodes.pass(500 + random.nextInt(9_000));
            nodes.network().heal();
            if (fault == Fault.PAUSE) {
                nodes.network().resume(victim);
            }
            down.forEach(this::launch);
            nodes.pass(SimulatedNetwork.DETECTION.toMillis());
            nodes.settle();
            down.forEach(load::attach);
        }

        @Override
        public void close() {
            nodes.close();
        }
    }
}
