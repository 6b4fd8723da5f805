package io.mpreg.network.fabric.mesh;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The counters of the links between nodes. */
public final class MeshCounters {
    final LongAdder failedDials = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder dropped = new LongAdder();

    /** Counts a message that was dropped for want of a link or of room. */
    public void drop() {
        dropped.increment();
    }

    /** Passes each counter on with its metric name. */
    public void register(BiConsumer<String, LongSupplier> monitor) {
        monitor.accept("cluster.fabric.failed-dials", failedDials::sum);
        monitor.accept("cluster.fabric.refused", refused::sum);
        monitor.accept("cluster.fabric.dropped", dropped::sum);
    }
}
