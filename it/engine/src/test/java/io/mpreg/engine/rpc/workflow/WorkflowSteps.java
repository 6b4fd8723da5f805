package io.mpreg.engine.rpc.workflow;

import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.NodeDisks;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Steps on nodes whose journals are forced every 10 ms, and lose later writes in a crash. */
final class WorkflowSteps extends SimulatedNodes {

    private static final Duration FORCE = Duration.ofMillis(10);

    private final Logger log = Logger.getLogger("io.mpreg");

    WorkflowSteps(long seed, Map<String, String> keys, String... ids) {
        this(seed, SimJournal.SEGMENT, keys, ids);
    }

    /** Creates nodes whose journals take the bursts of moving workflows. */
    static WorkflowSteps forMoves(long seed, Map<String, String> keys, String... ids) {
        return new WorkflowSteps(seed, 256 << 10, keys, ids);
    }

    private WorkflowSteps(long seed, int segment, Map<String, String> keys, String... ids) {
        super(
                seed,
                ConfigKeys.with(keys, "mpreg.monitor.capacity", "2000"),
                new NodeDisks(
                        NodeDisks.Queues.JOURNAL, 32 << 10, new SplittableRandom(seed).nextLong()));
        disks().journalSegment = segment;
        // The faults fill the log.
        log.setLevel(Level.OFF);
        List.of(ids).forEach(this::launch);
        pass(200);
        settle();
    }

    @Override
    public void launch(String id) {
        super.launch(id);
        write(journal(id), platform(id).timers());
    }

    private static void write(SimJournal journal, Timers timers) {
        timers.schedule(
                FORCE,
                () -> {
                    write(journal, timers);
                    journal.work();
                });
    }

    void crash(String id) {
        cutPower(id);
        journal(id).losePower(disks().random);
    }

    SimJournal journal(String id) {
        return disks().journals.get(id);
    }

    @Override
    public void close() {
        super.close();
        log.setLevel(null);
    }
}
