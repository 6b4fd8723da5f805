package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Standing;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The standing of a member without a registry, which knows nothing but its view. */
record ViewStanding(Cluster cluster) implements Standing {
    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public CompletableFuture<Void> whenCurrent() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Set<String> nodes() {
        return cluster.members().stream().map(Member::node).collect(Collectors.toSet());
    }

    @Override
    public Set<String> away() {
        return Set.of();
    }
}
