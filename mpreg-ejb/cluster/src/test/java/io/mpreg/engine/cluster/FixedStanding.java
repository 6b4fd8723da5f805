package io.mpreg.engine.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Standing;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** A standing that a test dictates. Whoever waits for it while it is not current fails at once. */
public record FixedStanding(Cluster cluster, boolean isCurrent, Set<String> nodes)
        implements Standing {
    /** Replaces the standing of a member. */
    public static void install(Cluster cluster, boolean current, String... nodes) {
        cluster.standing(new FixedStanding(cluster, current, Set.of(nodes)));
    }

    @Override
    public CompletableFuture<Void> whenCurrent() {
        return isCurrent
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(
                        MpregException.of(ErrorCode.UNAVAILABLE, "it waits for " + away()));
    }

    @Override
    public Set<String> away() {
        Set<String> away = new TreeSet<>(nodes);
        cluster.members().forEach(member -> away.remove(member.node()));
        return away;
    }
}
