package io.mpreg.engine.cache.cluster;

import io.mpreg.api.cache.CacheCheck;
import io.mpreg.api.cache.CacheDifference;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.engine.cache.operation.ChangeCause;
import io.mpreg.engine.cache.operation.InvalidationCascade;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.region.Regions;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.time.Platform;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Runs a user's consistency check, repairing differences between rounds.
 *
 * <p><b>Threads.</b> Thread-safe. Later rounds run on the node's workers.
 */
final class ConsistencyRepair {

    /** The number of rounds after which remaining differences are reported. */
    private static final int ROUNDS = 4;

    private static final Duration PAUSE = Duration.ofMillis(300);

    private final Regions regions;
    private final InvalidationCascade cascade;
    private final ConsistencyChecker consistency;
    private final Platform platform;

    ConsistencyRepair(
            Regions regions,
            InvalidationCascade cascade,
            ConsistencyChecker consistency,
            Platform platform) {
        this.regions = regions;
        this.cascade = cascade;
        this.consistency = consistency;
        this.platform = platform;
    }

    /** The state of one check across its rounds. */
    private final class Run {
        private final String name;
        private final boolean repair;
        private final CompletableFuture<CacheCheck> result = new CompletableFuture<>();
        private final Set<String> differed = new HashSet<>();

        Run(String name, boolean repair) {
            this.name = name;
            this.repair = repair;
        }

        void compare(int round) {
            consistency
                    .check(name, regions.find(name), repair)
                    .whenCompleteAsync(
                            (report, failure) -> {
                                if (failure != null) {
                                    result.completeExceptionally(failure);
                                } else {
                                    compared(report, round);
                                }
                            },
                            platform.workers());
        }

        private void compared(ConsistencyReport report, int round) {
            Set<String> differs = new HashSet<>();
            report.differences().forEach(difference -> differs.add(difference.key()));
            differed.addAll(differs);
            if (repair && round < ROUNDS && !differs.isEmpty()) {
                repairDifferences(report, differs);
                platform.timers()
                        .schedule(
                                PAUSE, () -> platform.workers().execute(() -> compare(round + 1)));
            } else {
                differed.removeAll(differs);
                result.complete(check(report, differed.size()));
            }
        }

        private void repairDifferences(ConsistencyReport report, Set<String> differs) {
            Region region = regions.find(name);
            if (region == null) {
                return;
            }
            if (region.spec().mode() == RegionSpec.Mode.REPLICATED) {
                // The peers ask this node themselves, because the check had the repair flag.
                report.differences().stream()
                        .map(CacheDifference::node)
                        .distinct()
                        .forEach(RegionCoordinator.of(region)::repair);
            } else {
                for (String key : differs) {
                    cascade.invalidate(name, Invalidation.key(key), ChangeCause.REQUEST);
                }
            }
        }
    }

    /** Compares a region across the nodes. */
    CompletionStage<CacheCheck> check(String name, boolean repair) {
        Run run = new Run(name, repair);
        run.compare(1);
        return run.result;
    }

    private static CacheCheck check(ConsistencyReport report, int repaired) {
        Map<String, Long> nodes = new HashMap<>();
        report.entries().forEach((id, entries) -> nodes.put(CachePeers.node(id), entries));
        return new CacheCheck(
                report.keys(),
                report.differences().stream()
                        .map(
                                one ->
                                        new CacheDifference(
                                                one.key(), one.kind(), CachePeers.node(one.node())))
                        .toList(),
                report.cut(),
                repaired,
                nodes,
                report.silent().stream().map(CachePeers::node).collect(Collectors.toSet()));
    }
}
