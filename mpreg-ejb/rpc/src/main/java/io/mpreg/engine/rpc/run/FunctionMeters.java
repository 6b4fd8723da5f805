package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.FunctionReport;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The meters of the functions that were called. One whose provider has gone is dropped when it has
 * been idle for some minutes, or as soon as its place is needed.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FunctionMeters {

    /** The name under which functions beyond the limit are counted together. */
    static final String OTHERS = "(others)";

    private static final int MAX_FUNCTIONS = 1000;

    /** The time that outlasts a redeployment of the provider. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The least time between two searches for room. */
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ConcurrentHashMap<String, FunctionMeter> meters = new ConcurrentHashMap<>();
    private final FunctionMeter others = new FunctionMeter(null);
    private final Router router;
    private final Predicate<String> isProvided;
    private final Clock clock;

    /** The calls of each function at the last sweep, and since when they have been the same. */
    private final Map<String, Idle> idle = new HashMap<>();

    private volatile long sweptAt = Long.MIN_VALUE / 2;

    private record Idle(long calls, long since) {}

    FunctionMeters(Router router, Predicate<String> isProvided, Clock clock) {
        this.router = router;
        this.isProvided = isProvided;
        this.clock = clock;
    }

    /** Drops the meters of functions without a provider that have had no call for a time. */
    private synchronized void sweep(long idleNanos) {
        long now = clock.nanos();
        meters.forEach(
                (function, meter) -> {
                    Idle known =
                            idle.merge(
                                    function,
                                    new Idle(meter.calls(), now),
                                    (before, next) -> before.calls == next.calls ? before : next);
                    if (now - known.since >= idleNanos
                            && meter.isIdle()
                            && !isProvided.test(function)) {
                        meters.remove(function);
                        idle.remove(function);
                    }
                });
    }

    private FunctionMeter meter(String function) {
        FunctionMeter known = meters.get(function);
        if (known != null) {
            return known;
        }
        if (meters.size() >= MAX_FUNCTIONS && clock.nanos() - sweptAt >= SWEEP_NANOS) {
            sweptAt = clock.nanos();
            sweep(0);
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
        sweep(IDLE_NANOS);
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
        sweep(IDLE_NANOS);
        meters.forEach((function, meter) -> meter.export(out, function));
        if (meters.size() >= MAX_FUNCTIONS || others.calls() > 0) {
            others.export(out, Metrics.OTHER);
        }
    }
}
