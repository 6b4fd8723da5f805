package io.mpreg.engine.transport;

/**
 * A snapshot of a connection's recent health.
 *
 * @param operations number of operations
 * @param successRate share of successes, 0 to 1; 1 without operations
 * @param averageMs mean latency
 * @param p95Ms 95th percentile of latency, accurate to 25 percent
 * @param p99Ms 99th percentile of latency, accurate to 25 percent
 * @param stability 1 minus the latency's coefficient of variation, 0 to 1
 * @param trend direction of change
 */
public record HealthReading(
        long operations,
        double successRate,
        double averageMs,
        double p95Ms,
        double p99Ms,
        double stability,
        HealthTrend trend) {

    /** The health categories. */
    public enum Verdict {
        /** A score of at least 0.8. */
        HEALTHY,
        /** A score of at least 0.5. */
        DEGRADED,
        /** A lower score. */
        FAILED
    }

    /** The reading of an idle connection. */
    static final HealthReading NOTHING = new HealthReading(0, 1, 0, 0, 0, 1, HealthTrend.STABLE);

    private static final double SUCCESS_WEIGHT = 0.4;
    private static final double TREND_WEIGHT = 0.2;
    private static final double STABILITY_WEIGHT = 0.1;

    /** Returns a score from 0 to 1. An idle connection scores 1. */
    public double score() {
        if (operations == 0) {
            return 1;
        }
        return SUCCESS_WEIGHT * successRate
                + latency()
                + TREND_WEIGHT * direction()
                + STABILITY_WEIGHT * stability;
    }

    public Verdict verdict() {
        double shown = score() + 1e-9;
        if (shown >= 0.8) {
            return Verdict.HEALTHY;
        }
        return shown >= 0.5 ? Verdict.DEGRADED : Verdict.FAILED;
    }

    private double latency() {
        if (averageMs < 10) {
            return 0.3;
        }
        if (averageMs < 50) {
            return 0.25;
        }
        return averageMs < 200 ? 0.15 : 0.05;
    }

    private double direction() {
        return switch (trend) {
            case IMPROVING, STABLE -> 1;
            case DEGRADING -> 0.5;
            case CRITICAL -> 0;
        };
    }
}
