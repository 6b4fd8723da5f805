package io.mpreg.api.rpc;

import io.mpreg.api.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The results of one level of a request's graph.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param level its index, counted from 0
 * @param results the values of its successful commands
 * @param accumulated the values of this and all earlier levels
 * @param completedLevels the number of completed levels
 * @param totalLevels the number of levels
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
     * Creates the result of the first level.
     *
     * @param results the values of its successful commands
     * @param totalLevels the number of levels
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
     * Creates the result of the next level. The accumulated values are shared, not copied.
     *
     * @param own the values of its successful commands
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
