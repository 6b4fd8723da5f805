package io.mpreg.engine.queue.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.queue.replica.FaultRun.Fault;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A queue with three replicas on four nodes, with senders and consumers on all, under random
 * faults.
 */
@Tag("slow")
class ReplicationSimulationTest {
    private static final int FAULTS = 6;

    @Test
    void noFaultLosesRepeatsOrReordersAConfirmedMessage() {
        SeedRun.all(
                "replicated queues",
                6,
                (seed, report) -> {
                    try (ReplicaSteps lab =
                            new ReplicaSteps(seed, Map.of("mpreg.queue.replace-after", "12s"))) {
                        FaultRun run = new FaultRun(lab);
                        for (int i = 0; i < FAULTS; i++) {
                            run.strikeAny();
                        }
                        run.check(report);
                    }
                });
    }

    @Test
    void aRestoredMajorityLosesNothingAmongOtherFaults() {
        SeedRun.all(
                "restored majorities",
                8,
                (seed, report) -> {
                    try (ReplicaSteps lab =
                            new ReplicaSteps(seed, Map.of("mpreg.queue.replace-after", "12s"))) {
                        FaultRun run = new FaultRun(lab);
                        run.strikeAny();
                        run.strike(Fault.OLD_MAJORITY);
                        run.check(report);
                    }
                });
    }

    @Test
    void theAuditNoticesDisksThatLoseFlushedWrites() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of())) {
            FaultRun run = new FaultRun(lab);

            lab.disks().replicas.values().forEach(disk -> disk.losePowerAfter(0, () -> {}));
            run.load(1_000);
            run.strike(Fault.KILL_ALL);
            run.finish();
            assertThat(run.traffic.drain().missing()).isPositive();
            assertThat(run.traffic.audit.violations()).isNotEmpty();
        }
    }
}
