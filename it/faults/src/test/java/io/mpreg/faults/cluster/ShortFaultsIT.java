package io.mpreg.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.faults.load.NameFlow;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.history.StreamAudit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The short form of {@code it/bench/bench faults}: three mixed nodes and a federated cluster, with
 * the EAR that the whole build has just made.
 */
class ShortFaultsIT {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /** So long that a busy machine does not make the nodes exclude each other. */
    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(10);

    private static final RigPlan PLAN =
            new RigPlan(
                    "short",
                    "mixed",
                    3,
                    9680,
                    Optional.empty(),
                    Map.of("mpreg.cluster.failure-timeout", FAILURE_TIMEOUT.toSeconds() + "s"),
                    true);

    @Test
    @Timeout(600)
    void noMessageIsLostDoubledReorderedOrFalselyConfirmedInARestartACutAndAKill()
            throws Exception {
        try (Rig rig = new Rig(ROOT, NameFlow.replicating(PLAN));
                FaultRun run = new FaultRun(rig, 9, 1)) {
            List<RigNode> nodes = rig.nodes();
            run.start();
            run.round(Fault.STOP, nodes.get(0), Duration.ofSeconds(1));
            run.round(Fault.CUT, nodes.get(1), FAILURE_TIMEOUT.plusSeconds(5));
            run.round(Fault.KILL, nodes.get(2), Duration.ZERO);
            Map<String, String> backlog = run.drain();
            assertThat(run.findings().violations()).as("%s", run.findings()).isEmpty();
            assertThat(run.streams()).hasSize(4).flatMap(StreamAudit::check).isEmpty();
            assertThat(run.once().obstacle()).isEmpty();
            assertThat(run.once().violations()).isEmpty();
            assertThat(backlog).isEmpty();
        }
    }
}
