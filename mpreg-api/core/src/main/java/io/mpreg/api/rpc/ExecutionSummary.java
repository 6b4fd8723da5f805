package io.mpreg.api.rpc;

import java.util.List;

/**
 * The timing of a request, in milliseconds.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param totalMs the time of the whole request
 * @param levels the number of levels in its graph
 * @param levelMs the time of each level, from the first start to the last end
 * @param bottleneckLevel the index of the slowest level; -1 if there is none
 * @param averageLevelMs the mean of {@code levelMs}
 * @param maxParallel the most commands that ran at the same time
 * @param nodes the nodes that ran commands
 * @param crossClusterHops the number of attempts that went to other clusters
 * @since 0.1
 */
public record ExecutionSummary(
        double totalMs,
        int levels,
        List<Double> levelMs,
        int bottleneckLevel,
        double averageLevelMs,
        int maxParallel,
        List<String> nodes,
        int crossClusterHops) {

    public ExecutionSummary {
        levelMs = List.copyOf(levelMs);
        nodes = List.copyOf(nodes);
    }
}
