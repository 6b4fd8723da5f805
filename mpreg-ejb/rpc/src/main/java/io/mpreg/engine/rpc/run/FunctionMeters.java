package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.route.Router;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The meters of all functions that were called.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FunctionMeters {

    /** The name under which functions beyond the limit are counted together. */
    static final String OTHERS = "(others)";

    private static final int MAX_FUNCTIONS = 1000;

    private final ConcurrentHashMap<String, FunctionMeter> meters = new ConcurrentHashMap<>();
    private final FunctionMeter others = new FunctionMeter(null);
    private final Router router;

    FunctionMeters(Router router) {
        this.router = router;
    }

    private FunctionMeter meter(String function) {
        FunctionMeter known = meters.get(function);
        if (known != null) {
            return known;
        }
        return meters.size() >= MAX_FUNCTIONS
                ? others
                : meters.computeIfAbsent(
                        function, name -> new FunctionMeter(new FunctionTopics(router, name)));
    }

    /** Returns the topics of a function, which its meter keeps if it has one of its own. */
    FunctionTopics topics(FunctionMeter meter, String function) {
        FunctionTopics kept = meter.topics();
        return kept != null ? kept : new FunctionTopics(router, function);
    }

    /** Returns the weight with which a starting call is measured; 0 if it is not. */
    int sample(String function, long now) {
        FunctionMeter known = meters.get(function);
        return known == null && meters.size() < MAX_FUNCTIONS
                ? 1
                : (known == null ? others : known).costs().sample(now);
    }

    /** Counts a start and returns the meter on which to record the end. */
    FunctionMeter started(String function) {
        FunctionMeter meter = meter(function);
        meter.started();
        return meter;
    }

    /** Returns the statistics of each function, highest total time first. */
    List<FunctionReport> report() {
        List<FunctionReport> all = new ArrayList<>();
        meters.forEach((function, meter) -> all.add(meter.report(function)));
        FunctionReport rest = others.report(OTHERS);
        if (rest.calls() > 0 || rest.inFlight() > 0) {
            all.add(rest);
        }
        all.sort(
                Comparator.comparingDouble(FunctionReport::totalMs)
                        .reversed()
                        .thenComparing(FunctionReport::function));
        return all;
    }

    void export(MetricSink out) {
        meters.forEach((function, meter) -> meter.export(out, function));
        if (meters.size() >= MAX_FUNCTIONS) {
            others.export(out, Metrics.OTHER);
        }
    }
}
