package io.mpreg.engine.cache.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.cache.PeerWarmUp;
import io.mpreg.engine.cache.region.Region;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Fetches a replicated region from the first peer that replies within the timeout.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PeerFetcher {

    private final PeerOutbox outbox;
    private final Platform platform;
    private final Duration timeout;

    PeerFetcher(PeerOutbox outbox, Platform platform, Duration timeout) {
        this.outbox = outbox;
        this.platform = platform;
        this.timeout = timeout;
    }

    CompletionStage<PeerWarmUp> fetch(Region region) {
        Queue<String> peers = new ArrayDeque<>(outbox.others());
        if (peers.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new PeerWarmUp(Optional.empty(), 0, region.size()));
        }
        CompletableFuture<PeerWarmUp> result = new CompletableFuture<>();
        next(region, peers, result);
        return result;
    }

    private void next(Region region, Queue<String> peers, CompletableFuture<PeerWarmUp> result) {
        String peer = peers.poll();
        if (peer == null) {
            result.completeExceptionally(
                    MpregException.of(
                            ErrorCode.TIMED_OUT,
                            "no peer sent region '"
                                    + region.name()
                                    + "' within "
                                    + timeout.toMillis()
                                    + " ms"));
            return;
        }
        CompletableFuture<Long> fetched = RegionCoordinator.of(region).fetch(peer);
        Timers.Timer timer = platform.timers().schedule(timeout, () -> fetched.cancel(false));
        fetched.whenCompleteAsync(
                (count, failure) -> {
                    timer.cancel();
                    if (failure == null) {
                        result.complete(
                                new PeerWarmUp(
                                        Optional.of(CachePeers.node(peer)), count, region.size()));
                    } else {
                        next(region, peers, result);
                    }
                },
                platform.workers());
    }
}
