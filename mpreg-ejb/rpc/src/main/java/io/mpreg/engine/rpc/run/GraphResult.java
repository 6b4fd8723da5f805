package io.mpreg.engine.rpc.run;

import io.mpreg.api.Value;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.ExecutionSummary;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/** The composition of a graph's result from the outcomes of its commands. */
public final class GraphResult {

    private static final double NANOS_PER_MILLI = 1e6;

    private GraphResult() {}

    /**
     * Composes the result of a request that has run in this process.
     *
     * @param ends the outcomes, in the order of the commands
     */
    static RpcResult of(
            RequestIdentity identity,
            Graph graph,
            List<CommandOutcome> ends,
            LevelLog levels,
            Optional<ExecutionSummary> summary) {
        Map<String, Value> results = new LinkedHashMap<>();
        Map<String, CommandOutcome> outcomes = new LinkedHashMap<>();
        int succeeded = 0;
        for (CommandPlan plan : graph.commands()) {
            CommandOutcome outcome = ends.get(plan.index());
            outcomes.put(plan.name(), outcome);
            if (outcome.status() == CommandStatus.SUCCEEDED) {
                succeeded++;
            }
            if (outcome.value().isPresent() && plan.dependants().isEmpty()) {
                results.put(plan.name(), outcome.value().get());
            }
        }
        return new RpcResult(
                identity.requestId(),
                identity.correlationId(),
                results,
                outcomes,
                ends.isEmpty() ? 100 : 100.0 * succeeded / ends.size(),
                levels.results(),
                summary);
    }

    /**
     * Composes the result of a request from stored outcomes, whose times give those of its levels.
     *
     * @param hops the number of its calls to other clusters
     */
    public static RpcResult replay(
            RpcRequest request,
            Graph graph,
            List<CommandOutcome> ends,
            int hops,
            ValueCodec codec) {
        LevelLog levels = new LevelLog(graph, codec, 0, request.intermediate());
        List<CommandPlan> order = new ArrayList<>(graph.commands());
        order.sort(Comparator.comparingLong(plan -> start(ends.get(plan.index()))));
        PriorityQueue<Long> running = new PriorityQueue<>();
        int maxParallel = 0;
        for (CommandPlan plan : order) {
            CommandOutcome outcome = ends.get(plan.index());
            if (outcome.attempt() > 0) {
                levels.started(plan, start(outcome));
                while (!running.isEmpty() && running.element() <= start(outcome)) {
                    running.remove();
                }
                running.add(end(outcome));
                maxParallel = Math.max(maxParallel, running.size());
            }
        }
        order.sort(Comparator.comparingLong(plan -> end(ends.get(plan.index()))));
        long last = 0;
        for (CommandPlan plan : order) {
            CommandOutcome outcome = ends.get(plan.index());
            last = end(outcome);
            levels.ended(plan, last, outcome.value().map(Value::payload).orElse(null));
        }
        for (int i = 0; i < hops; i++) {
            levels.crossedCluster();
        }
        return of(
                new RequestIdentity(
                        request.requestId().orElseThrow(),
                        request.correlationId().orElse(""),
                        "",
                        true),
                graph,
                ends,
                levels,
                request.summary()
                        ? Optional.of(levels.summary(last, maxParallel, ends))
                        : Optional.empty());
    }

    private static long start(CommandOutcome outcome) {
        return (long) (outcome.waitedMs() * NANOS_PER_MILLI);
    }

    private static long end(CommandOutcome outcome) {
        return start(outcome) + (long) (outcome.durationMs() * NANOS_PER_MILLI);
    }
}
