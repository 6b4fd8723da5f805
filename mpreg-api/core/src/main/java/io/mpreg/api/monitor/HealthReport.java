package io.mpreg.api.monitor;

import io.mpreg.api.MpregSystem;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of the health of a node and its systems.
 *
 * @param status the status of the node
 * @param score the mean score, 0 to 1, of the systems with enough operations in the last minute to
 *     be rated; 1 if there are none
 * @param systems the health of each system
 * @param counts the number of systems in each status, six in total
 * @param shortages readable descriptions of scarce resources, such as memory; with a shortage the
 *     node is at best {@link HealthStatus#DEGRADED}
 * @param reasons a sentence for each cause that lowers the status of the node or of a system
 * @since 0.1
 */
public record HealthReport(
        HealthStatus status,
        double score,
        Map<MpregSystem, SystemHealth> systems,
        Map<HealthStatus, Integer> counts,
        List<String> shortages,
        List<String> reasons) {

    public HealthReport {
        shortages = List.copyOf(shortages);
        reasons = List.copyOf(reasons);
    }

    /** Creates a report whose only reasons are its shortages. */
    public HealthReport(
            HealthStatus status,
            double score,
            Map<MpregSystem, SystemHealth> systems,
            Map<HealthStatus, Integer> counts,
            List<String> shortages) {
        this(status, score, systems, counts, shortages, shortages);
    }

    /** Creates a report without shortages. */
    public HealthReport(
            HealthStatus status,
            double score,
            Map<MpregSystem, SystemHealth> systems,
            Map<HealthStatus, Integer> counts) {
        this(status, score, systems, counts, List.of());
    }

    /**
     * The health of one system.
     *
     * @param score 0 to 1
     * @param operations the number of operations
     * @param errorRate the share that failed, 0 to 1
     * @param p95Ms the 95th percentile of the latency, in milliseconds
     */
    public record SystemHealth(
            HealthStatus status, double score, long operations, double errorRate, double p95Ms) {}
}
