package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.SystemPair;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The figures of a pair of systems, in a form that adds up over nodes.
 *
 * @param from the system of the causes
 * @param to the system of the effects
 * @param count the effects since the start
 * @param rate the effects per second
 * @param failures the failed effects per second
 * @param latencies the number of effects by their latency in nanoseconds
 */
public record PairReading(
        MpregSystem from,
        MpregSystem to,
        long count,
        double rate,
        double failures,
        Map<Long, Long> latencies) {

    public PairReading plus(PairReading other) {
        Map<Long, Long> both = new HashMap<>(latencies);
        other.latencies.forEach((nanos, effects) -> both.merge(nanos, effects, Long::sum));
        return new PairReading(
                from, to, count + other.count, rate + other.rate, failures + other.failures, both);
    }

    public SystemPair summary() {
        return new SystemPair(
                from,
                to,
                count,
                rate,
                rate == 0 ? 0 : failures / rate,
                millisAt(0.5),
                millisAt(0.95),
                millisAt(0.99));
    }

    private double millisAt(double quantile) {
        double left = quantile * latencies.values().stream().mapToLong(Long::longValue).sum();
        for (Map.Entry<Long, Long> step : new TreeMap<>(latencies).entrySet()) {
            left -= step.getValue();
            if (left <= 0) {
                return step.getKey() / 1e6;
            }
        }
        return 0;
    }
}
