package io.mpreg.engine.route;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The latency of each traffic class, as an exponentially weighted mean of measurements.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class LatencyEstimates {

    private static final double SMOOTHING = 0.1;

    /** Relative change of an estimate that invalidates the cached routes. */
    private static final double NOTABLE = 0.25;

    private static final int CLASSES = TrafficClass.values().length;

    private final AtomicLongArray means = new AtomicLongArray(CLASSES);
    private final AtomicLongArray relied = new AtomicLongArray(CLASSES);
    private final AtomicLong version = new AtomicLong();

    LatencyEstimates() {
        for (TrafficClass trafficClass : TrafficClass.values()) {
            means.set(trafficClass.ordinal(), Double.doubleToLongBits(trafficClass.initialMs()));
            relied.set(trafficClass.ordinal(), Double.doubleToLongBits(trafficClass.initialMs()));
        }
    }

    double millis(TrafficClass trafficClass) {
        return Double.longBitsToDouble(means.get(trafficClass.ordinal()));
    }

    /** Returns a number that grows whenever an estimate has changed notably. */
    long version() {
        return version.get();
    }

    void measured(TrafficClass trafficClass, double millis) {
        if (!(millis >= 0) || Double.isInfinite(millis)) {
            return;
        }
        int at = trafficClass.ordinal();
        double mean =
                Double.longBitsToDouble(
                        means.accumulateAndGet(
                                at,
                                Double.doubleToLongBits(millis),
                                (before, now) ->
                                        Double.doubleToLongBits(
                                                smoothed(
                                                        Double.longBitsToDouble(before),
                                                        Double.longBitsToDouble(now)))));
        long reliedOn = relied.get(at);
        double before = Double.longBitsToDouble(reliedOn);
        if (Math.abs(mean - before) > NOTABLE * before
                && relied.compareAndSet(at, reliedOn, Double.doubleToLongBits(mean))) {
            version.incrementAndGet();
        }
    }

    private static double smoothed(double before, double now) {
        return before + SMOOTHING * (now - before);
    }
}
