package io.mpreg.engine.admin.resource;

import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.wire.monitor.MonitorForms;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.List;

/**
 * The heap, the garbage collection and the threads of a node's server, from counters that the JVM
 * keeps anyway.
 */
final class JvmResource {

    private JvmResource() {}

    /** Adds the route. */
    static void addTo(RouteTable table) {
        table.addAt("GET /nodes/{node}/jvm", in -> in.text("node"), JvmResource::get);
    }

    private static Row get(Inquiry in) {
        in.authorize(MonitorForms.METRICS);
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        // A collector that does not count reports -1.
        return new Row()
                .with("node", in.nodeId())
                .with("heapBytes", heap.getUsed())
                .with("heapLimitBytes", Math.max(heap.getMax(), heap.getCommitted()))
                .with(
                        "collections",
                        collectors.stream()
                                .mapToLong(one -> Math.max(0, one.getCollectionCount()))
                                .sum())
                .with(
                        "collectingMs",
                        collectors.stream()
                                .mapToLong(one -> Math.max(0, one.getCollectionTime()))
                                .sum())
                .with("threads", ManagementFactory.getThreadMXBean().getThreadCount());
    }
}
