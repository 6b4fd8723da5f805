package io.mpreg.engine.rpc.run;

import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.engine.rpc.graph.CommandEnd;
import java.util.Optional;

/**
 * The end of one try of a submitted request's call.
 *
 * @param node the node of its last attempt; empty if it has found no provider
 * @param attempts the number of attempts, those of earlier tries included
 * @param lost whether a provider was lost while it may have run the function
 * @param vanished the id of the last of those providers whose node or connection has vanished
 * @param hops the number of its attempts in other clusters
 */
public record TryEnd(
        CommandEnd end,
        String node,
        int attempts,
        double durationMs,
        boolean lost,
        Optional<String> vanished,
        int hops,
        Optional<CommandOutcome.Usage> usage) {

    /** Returns the end of a try that has needed no provider. */
    public static TryEnd of(CommandEnd end, int attempts) {
        return new TryEnd(end, "", attempts, 0, false, Optional.empty(), 0, Optional.empty());
    }
}
