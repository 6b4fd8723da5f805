package io.mpreg.bench.rpc;

import io.mpreg.bench.report.Series;
import java.util.Map;

/**
 * A measured system and its results.
 *
 * @param name the name in the results
 * @param callee the target of the calls
 * @param settings settings specific to this system
 * @param latency the median latency of one caller in each round, in microseconds
 * @param throughput the calls per second of many callers in each round
 */
record CallSubject(
        String name,
        Callers.Callee callee,
        Map<String, Object> settings,
        Series latency,
        Series throughput) {

    CallSubject(String name, Map<String, Object> settings, Callers.Callee callee) {
        this(name, callee, settings, new Series(), new Series());
    }
}
