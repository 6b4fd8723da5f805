package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.rpc.provider.LateValues;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.Providers;
import io.mpreg.engine.rpc.provider.StepQuery;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds an earlier try of a step that may still have its effect: on this node, on another member,
 * or in another cluster.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public record LateTries(String node, Providers providers, @Nullable WorkflowMembers members) {

    /** Yields the node of such a try. It fails if a member or a linked cluster does not answer. */
    public CompletableFuture<Optional<String>> anywhere(StepQuery step) {
        CompletableFuture<Optional<String>> found = inThisCluster(step);
        Set<String> asked = new HashSet<>();
        for (Provider provider : providers.all()) {
            if (provider instanceof ForeignProvider foreign
                    && foreign.descriptor().name().equals(step.function())
                    && asked.add(foreign.cluster())) {
                found =
                        found.thenCompose(
                                at ->
                                        at.isPresent()
                                                ? CompletableFuture.completedFuture(at)
                                                : foreign.stillRuns(step));
            }
        }
        return found;
    }

    /** Yields the value that such a try has returned in this cluster. */
    public CompletableFuture<Optional<LateValues.Found>> value(String key) {
        Optional<LateValues.Found> here = providers.steps().late().find(key);
        return here.isPresent() || members == null
                ? CompletableFuture.completedFuture(here)
                : members.lateValue(key);
    }

    CompletableFuture<Optional<String>> inThisCluster(StepQuery step) {
        if (providers.steps().has(step.key())) {
            return CompletableFuture.completedFuture(Optional.of(node));
        }
        return members == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : members.stillRuns(step);
    }
}
