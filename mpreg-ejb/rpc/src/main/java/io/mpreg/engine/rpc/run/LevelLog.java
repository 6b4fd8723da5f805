package io.mpreg.engine.rpc.run;

import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.ExecutionSummary;
import io.mpreg.api.rpc.LevelResult;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The timings and intermediate results of a request's levels. Not thread-safe.
 *
 * <p>Levels can complete out of order, but are reported in order.
 */
final class LevelLog {

    private static final double NANOS_PER_MILLI = 1e6;

    private final Graph graph;
    private final @Nullable Payload[] values;
    private final ValueCodec codec;
    private final long acceptedAt;
    private final boolean intermediate;
    private final int[] open;
    private final boolean[] started;
    private final long[] firstStart;
    private final long[] lastEnd;
    private final List<LevelResult> results = new ArrayList<>();
    private int reported;
    private int crossClusterHops;

    LevelLog(Graph graph, ValueCodec codec, long acceptedAt, boolean intermediate) {
        this.graph = graph;
        this.values = new Payload[intermediate ? graph.commands().size() : 0];
        this.codec = codec;
        this.acceptedAt = acceptedAt;
        this.intermediate = intermediate;
        int levels = graph.levels().size();
        open = new int[levels];
        started = new boolean[levels];
        firstStart = new long[levels];
        lastEnd = new long[levels];
        for (int i = 0; i < levels; i++) {
            open[i] = graph.levels().get(i).size();
        }
    }

    /** Records a command's start; returns whether it is the first in its level. */
    boolean started(CommandPlan plan, long at) {
        int level = plan.level();
        if (started[level]) {
            return false;
        }
        started[level] = true;
        firstStart[level] = at;
        return true;
    }

    /**
     * Records a command's end.
     *
     * @return the previous value of {@link #reported}
     */
    int ended(CommandPlan plan, long at, @Nullable Payload value) {
        int level = plan.level();
        if (intermediate) {
            values[plan.index()] = value;
        }
        lastEnd[level] = at;
        open[level]--;
        int before = reported;
        while (reported < open.length && open[reported] == 0) {
            if (intermediate) {
                report(reported, at);
            }
            reported++;
        }
        return before;
    }

    /** Returns the number of consecutive complete levels, starting at level 0. */
    int reported() {
        return reported;
    }

    /** Returns the intermediate result of a reported level, if the request asked for it. */
    Optional<LevelResult> result(int level) {
        return intermediate ? Optional.of(results.get(level)) : Optional.empty();
    }

    void crossedCluster() {
        crossClusterHops++;
    }

    private void report(int level, long now) {
        Map<String, Value> own = new LinkedHashMap<>();
        for (int index : graph.levels().get(level)) {
            Payload value = values[index];
            if (value != null) {
                own.put(graph.commands().get(index).name(), new Value(value, codec));
            }
        }
        double elapsed = (now - acceptedAt) / NANOS_PER_MILLI;
        results.add(
                results.isEmpty()
                        ? LevelResult.first(own, open.length, elapsed)
                        : results.get(results.size() - 1).next(own, elapsed));
    }

    List<LevelResult> results() {
        return results;
    }

    ExecutionSummary summary(long now, int maxParallel, Collection<CommandOutcome> outcomes) {
        List<Double> times = new ArrayList<>();
        int slowest = -1;
        double sum = 0;
        for (int i = 0; i < open.length; i++) {
            double time = started[i] ? (lastEnd[i] - firstStart[i]) / NANOS_PER_MILLI : 0;
            times.add(time);
            sum += time;
            if (slowest < 0 || time > times.get(slowest)) {
                slowest = i;
            }
        }
        TreeSet<String> nodes = new TreeSet<>();
        for (CommandOutcome outcome : outcomes) {
            if (!outcome.node().isEmpty()) {
                nodes.add(outcome.node());
            }
        }
        return new ExecutionSummary(
                (now - acceptedAt) / NANOS_PER_MILLI,
                open.length,
                times,
                slowest,
                times.isEmpty() ? 0 : sum / times.size(),
                maxParallel,
                new ArrayList<>(nodes),
                crossClusterHops);
    }
}
