package io.mpreg.engine.rpc.history;

import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.wire.rpc.StagePlan;
import java.util.stream.Stream;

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

    /**
     * Returns the own name of the step that a name means.
     *
     * @param steps the names of a round's steps, in their order
     */
    public static String resolve(String name, Stream<String> steps) {
        return name.startsWith(PREFIX)
                ? steps.filter(step -> name.equals(PREFIX + StagePlan.plainName(step)))
                        .reduce(name, (earlier, later) -> later)
                : name;
    }
}
