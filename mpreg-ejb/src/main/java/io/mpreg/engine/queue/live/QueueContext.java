package io.mpreg.engine.queue.live;

import io.mpreg.api.NodeInfo;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.queue.capacity.BoundedCounter;
import io.mpreg.engine.queue.capacity.QueueMemory;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import java.util.random.RandomGenerator;

/**
 * What all queues of a node have in common.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class QueueContext {

    public static final long NANOS_PER_MILLI = 1_000_000;

    /** The part of the memory for messages that may be taken besides by those read ahead. */
    private static final int AHEAD_PART = 4;

    private static final long MIN_READ_AHEAD_BYTES = 256 << 10;

    public final QueueEngineSettings settings;
    final NodeInfo node;
    public final Platform platform;
    public final UlidSource ulids;
    public final Router router;
    public final QueueStore store;
    public final RandomGenerator random;
    final QueueEvents events;
    public final ConfirmedBatches batches = new ConfirmedBatches();

    /** What may be kept on the heap. */
    public final MemoryBudget memory;

    public final MemoryAccount account;

    final QueueMemory contentMemory;

    /** The bytes of messages that were read before it was their turn. */
    public final BoundedCounter readAhead;

    public QueueContext(
            QueueEngineSettings settings,
            NodeInfo node,
            Platform platform,
            UlidSource ulids,
            Router router,
            Monitor monitor,
            QueueStore store,
            RandomGenerator random,
            MemoryBudget memory) {
        this.settings = settings;
        this.node = node;
        this.platform = platform;
        this.ulids = ulids;
        this.router = router;
        this.store = store;
        this.random = random;
        this.events = new QueueEvents(this, monitor);
        this.memory = memory;
        this.account = memory.account("queues");
        this.contentMemory = new QueueMemory(account, settings.cacheBytes());
        this.readAhead =
                new BoundedCounter(
                        Math.max(MIN_READ_AHEAD_BYTES, settings.cacheBytes() / AHEAD_PART));
    }

    /** The time in queues: milliseconds that never go back. */
    public long now() {
        return platform.clock().nanos() / NANOS_PER_MILLI;
    }

    /** The time for people and for the store: milliseconds since 1970. */
    public long millis() {
        return platform.clock().millis();
    }
}
