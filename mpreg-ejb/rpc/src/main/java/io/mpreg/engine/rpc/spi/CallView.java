package io.mpreg.engine.rpc.spi;

import io.mpreg.api.rpc.CommandProgress;
import io.mpreg.engine.gate.Caller;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A request and its graph at one moment, without arguments and results.
 *
 * @param state {@code RUNNING}, {@code SUCCEEDED}, {@code CANCELLED} or {@code FAILED}
 */
public record CallView(
        String id,
        String correlationId,
        Caller caller,
        String state,
        Instant startedAt,
        double durationMs,
        List<Step> commands) {
    /**
     * A command.
     *
     * @param awaits the topic patterns of the events that it needs
     * @param startMs the time from the start of the request; empty if the command has not started
     */
    public record Step(
            CommandProgress progress,
            int level,
            List<String> dependsOn,
            List<String> awaits,
            int attempts,
            Optional<Double> startMs,
            Optional<String> error) {}
}
