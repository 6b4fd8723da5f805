package io.mpreg.engine.rpc.history;

import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.wire.rpc.StagePlan;
import java.util.Optional;

/**
 * The name {@code latest:NAME}, by which an alert or a decision means a step in whichever stage
 * each of several workflows is.
 */
public final class LatestStep {

    private static final String PREFIX = "latest:";

    private LatestStep() {}

    public static String nameOf(CommandPlan call) {
        return PREFIX + StagePlan.plainName(call.name());
    }

    /** Returns the index of the step with its own name, or of the last one with such a name. */
    public static Optional<Integer> find(Graph graph, String name) {
        return name.startsWith(PREFIX)
                ? graph.commands().reversed().stream()
                        .filter(step -> nameOf(step).equals(name))
                        .findFirst()
                        .map(CommandPlan::index)
                : Optional.ofNullable(graph.indexes().get(name));
    }
}
