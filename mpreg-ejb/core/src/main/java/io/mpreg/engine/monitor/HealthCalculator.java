package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthReport.SystemHealth;
import io.mpreg.api.monitor.HealthStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Computes health scores from the operations of the last minute. A system with few operations is
 * healthy.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class HealthCalculator {

    /** The minimum sample; in a smaller one the 95th percentile is simply the slowest operation. */
    static final int MIN_OPERATIONS = 20;

    private static final double HEALTHY = 0.8;
    private static final double DEGRADED = 0.6;
    private static final double ERROR_WEIGHT = 0.6;
    private static final double LATENCY_WEIGHT = 0.4;
    private static final double WORST_MILLIS = 5_000;
    private static final double NANOS_PER_MILLI = 1e6;

    private final Map<MpregSystem, SystemHealth> systems = new EnumMap<>(MpregSystem.class);
    private final List<String> reasons = new ArrayList<>();
    private double sum;
    private int judged;

    /** Adds a system that the monitor does not watch. */
    void addUnknown(MpregSystem system) {
        systems.put(system, new SystemHealth(HealthStatus.UNAVAILABLE, 1, 0, 0, 0));
    }

    void add(MpregSystem system, MeterSnapshot reading) {
        double p95Ms = reading.p95() / NANOS_PER_MILLI;
        double score = 1;
        if (reading.recent() >= MIN_OPERATIONS) {
            score = score(reading.errorRate(), isJudgedByLatency(system) ? p95Ms : 0);
            sum += score;
            judged++;
            if (status(score) != HealthStatus.HEALTHY) {
                reasons.add(
                        String.format(
                                Locale.ROOT,
                                "%s is %s: %.0f %% of %d recent operations failed, and the 95th percentile of their latency is %.0f ms",
                                system.label(),
                                status(score),
                                100 * reading.errorRate(),
                                reading.recent(),
                                p95Ms));
            }
        }
        systems.put(
                system,
                new SystemHealth(
                        status(score), score, reading.operations(), reading.errorRate(), p95Ms));
    }

    /**
     * Returns false if a system's latency includes the application's own time. A slow function
     * shows up as timeouts, and a slow subscriber as drops.
     */
    static boolean isJudgedByLatency(MpregSystem system) {
        return system != MpregSystem.RPC && system != MpregSystem.PUBSUB;
    }

    static double score(double errorRate, double p95Ms) {
        return 1 - ERROR_WEIGHT * errorRate - LATENCY_WEIGHT * Math.min(p95Ms / WORST_MILLIS, 1);
    }

    /**
     * Returns the node's health.
     *
     * @param shortages the scarce resources; each one degrades the node
     * @param outages the missing members, links and storage; each one degrades the node, too
     */
    HealthReport report(List<String> shortages, List<String> outages) {
        reasons.addAll(shortages);
        reasons.addAll(outages);
        Map<HealthStatus, Integer> counts = new EnumMap<>(HealthStatus.class);
        for (HealthStatus status : HealthStatus.values()) {
            counts.put(status, 0);
        }
        systems.values().forEach(system -> counts.merge(system.status(), 1, Integer::sum));
        double score = judged == 0 ? 1 : sum / judged;
        HealthStatus status =
                counts.getOrDefault(HealthStatus.UNAVAILABLE, 0) == systems.size()
                        ? HealthStatus.UNAVAILABLE
                        : status(score);
        if (!(shortages.isEmpty() && outages.isEmpty()) && status != HealthStatus.CRITICAL) {
            status = HealthStatus.DEGRADED;
        }
        return new HealthReport(
                status, score, Map.copyOf(systems), Map.copyOf(counts), shortages, reasons);
    }

    /*
     * Maps a score to a status. A margin keeps rounding from pushing 1 - 0.4 below 0.6.
     */
    static HealthStatus status(double score) {
        double shown = score + 1e-9;
        if (shown >= HEALTHY) {
            return HealthStatus.HEALTHY;
        }
        return shown >= DEGRADED ? HealthStatus.DEGRADED : HealthStatus.CRITICAL;
    }
}
