package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;

import io.mpreg.engine.cluster.SeedRun;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replicated stream under the random faults of a replicated queue, and the loss of its files. */
@Tag("slow")
class StreamReplicationSimulationTest {
    private static final int FAULTS = 6;

    @Test
    void anOffsetHoldsTheSameMessageOnEveryLaterLeader() {
        SeedRun.all(
                "replicated streams",
                6,
                (seed, report) -> {
                    try (ReplicaSteps lab =
                            new ReplicaSteps(seed, Map.of("mpreg.queue.replace-after", "12s"))) {
                        boolean trims = seed % 2 == 0;
                        FaultRun run =
                                new FaultRun(
                                        lab, asleep -> new StreamLoad(lab, QUEUE, trims, asleep));
                        for (int i = 0; i < FAULTS; i++) {
                            if (lab.random.nextInt(8) == 0) {
                                run.loseStreamFiles();
                            } else {
                                run.strikeAny();
                            }
                        }
                        run.check(report);
                    }
                });
    }
}
