package io.mpreg.api.rpc;

import io.mpreg.api.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What one level of a request's graph yielded.
 *
 * @param level its index, counted from 0
 * @param results the values of its succeeded commands
 * @param accumulated the values of this and all earlier levels
 * @param completedLevels how many levels were complete
 * @param totalLevels how many there are
 * @param progress the completed share, 0 to 100
 * @param elapsedMs time since the request was accepted, in milliseconds
 * @since 0.1
 */
public record LevelResult(
        int level,
        Map<String, Value> results,
        Map<String, Value> accumulated,
        int completedLevels,
        int totalLevels,
        double progress,
        double elapsedMs) {

    public LevelResult {
        results = Collections.unmodifiableMap(new LinkedHashMap<>(results));
        accumulated =
                accumulated instanceof AccumulatedResults
                        ? accumulated
                        : Collections.unmodifiableMap(new LinkedHashMap<>(accumulated));
    }

    /**
     * The first level of a graph.
     *
     * @param results the values of its succeeded commands
     * @param totalLevels how many levels there are
     * @param elapsedMs time since the request was accepted, in milliseconds
     */
    public static LevelResult first(Map<String, Value> results, int totalLevels, double elapsedMs) {
        return new LevelResult(
                0,
                results,
                AccumulatedResults.of(results),
                1,
                totalLevels,
                100.0 / totalLevels,
                elapsedMs);
    }

    /**
     * The level behind this one. What both have accumulated is shared, not copied.
     *
     * @param own the values of its succeeded commands
     * @param elapsed time since the request was accepted, in milliseconds
     */
    public LevelResult next(Map<String, Value> own, double elapsed) {
        AccumulatedResults before =
                accumulated instanceof AccumulatedResults shared
                        ? shared
                        : AccumulatedResults.of(accumulated);
        int completed = level + 2;
        return new LevelResult(
                level + 1,
                own,
                before.and(own),
                completed,
                totalLevels,
                100.0 * completed / totalLevels,
                elapsed);
    }
}
