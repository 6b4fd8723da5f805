package io.mpreg.engine.node;

import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.journal.SimJournal;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.time.Platform;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** The disks of simulated nodes, by node id. They survive a restart; a test may replace them. */
public final class NodeDisks {

    /** The store of the queues that have no replicas. */
    public enum Queues {
        /** A store that is empty at each start. */
        VOLATILE,
        /** A {@link HeapQueueDisk}. */
        HEAP,
        /** A {@link SimJournal}, whose work the test has to run. */
        JOURNAL
    }

    public final Map<String, HeapQueueDisk> queues = new HashMap<>();
    public final Map<String, SimJournal> journals = new HashMap<>();
    public final Map<String, HeapDisk> replicas = new HashMap<>();

    /** Decides which unflushed writes survive a power cut. */
    public final Random random;

    public int journalSegment = SimJournal.SEGMENT;

    private final Queues kind;
    private final int snapshotBytes;

    /** Creates disks whose replicas take a snapshot after every {@code snapshotBytes}. */
    public NodeDisks(Queues kind, int snapshotBytes, long seed) {
        this.kind = kind;
        this.snapshotBytes = snapshotBytes;
        this.random = new Random(seed);
    }

    QueueStore openQueues(String id, Platform platform) {
        return switch (kind) {
            case VOLATILE -> new MemoryStore();
            case HEAP ->
                    queues.computeIfAbsent(id, any -> new HeapQueueDisk()).open(platform.timers());
            case JOURNAL -> {
                SimJournal journal = new SimJournal(platform, journalSegment);
                SimJournal before = journals.put(id, journal);
                if (before != null) {
                    journal.disk(before.disk());
                }
                yield journal.store();
            }
        };
    }

    HeapDisk openReplicas(String id) {
        return replicas.computeIfAbsent(id, any -> new HeapDisk(snapshotBytes));
    }

    /** Keeps all further writes of a running node from the disks that its next start finds. */
    void cutPower(String id) {
        replicas.computeIfPresent(id, (same, disk) -> disk.afterCrash(random));
        queues.computeIfPresent(id, (same, disk) -> disk.copy());
        if (kind == Queues.JOURNAL) {
            journals.get(id).crashAfter(0);
        }
    }

    void wipe(String id) {
        queues.remove(id);
        journals.remove(id);
        replicas.remove(id);
    }
}
