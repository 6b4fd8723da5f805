package io.mpreg.api.rpc;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The execution plan of a request.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param levels the names of its commands, level by level
 * @param candidates the providers considered for each command
 * @since 0.1
 */
public record RpcPlan(List<List<String>> levels, Map<String, List<Candidate>> candidates) {

    public RpcPlan {
        levels = levels.stream().map(List::copyOf).toList();
        Map<String, List<Candidate>> copy = new LinkedHashMap<>();
        candidates.forEach((command, considered) -> copy.put(command, List.copyOf(considered)));
        candidates = Collections.unmodifiableMap(copy);
    }

    /**
     * A provider that was considered for a command.
     *
     * @param provider the registration's id
     * @param node the provider's node
     * @param version the version that it provides
     * @param fits whether it could be chosen
     * @param reason the reason that it fits or does not
     */
    public record Candidate(
            String provider, String node, String version, boolean fits, String reason) {}
}
