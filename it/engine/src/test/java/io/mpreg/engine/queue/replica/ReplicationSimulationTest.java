package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.cluster.SeedRun;
import io.mpreg.engine.queue.replica.FaultRun.Fault;
import io.mpreg.history.QueueAudit;
import java.util.List;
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
                        FaultRun run = new FaultRun(lab, QueueSpec.builder(QUEUE));
                        for (int i = 0; i < FAULTS; i++) {
                            run.strikeAny();
                        }
                        QueueAudit.Totals totals = run.finish();
                        assertThat(List.of(totals.missing(), totals.back(), totals.outOfOrder()))
                                .as("%s after %s", totals, run.faults)
                                .containsOnly(0L);
                        assertThat(run.audit.violations()).isEmpty();
                        assertThat(totals.confirmed()).isPositive();
                        report.count("faults", FAULTS);
                        report.count("confirmed", totals.confirmed());
                        report.count("unconfirmed", totals.sent() - totals.confirmed());
                        report.count("redelivered", totals.redelivered());
                        report.count("terms", lab.group().term());
                    }
                });
    }

    @Test
    void theAuditNoticesDisksThatLoseFlushedWrites() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of())) {
            FaultRun run = new FaultRun(lab, QueueSpec.builder(QUEUE));

            lab.disks().replicas.values().forEach(disk -> disk.losePowerAfter(0, () -> {}));
            run.load(1_000);
            run.strike(Fault.KILL_ALL);
            assertThat(run.finish().missing()).isPositive();
            assertThat(run.audit.violations()).isNotEmpty();
        }
    }
}
