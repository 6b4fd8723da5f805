package io.mpreg.engine.cache.region;

import io.mpreg.api.Payload;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Single flight among the remote clients of one node.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class LocalLoadQueue implements KeyCoordination {
    private final Timers timers;
    private final KeyLeases leases = new KeyLeases();
    private final AtomicLong tickets = new AtomicLong();

    public LocalLoadQueue(Timers timers) {
        this.timers = timers;
    }

    @Override
    public CompletableFuture<Optional<Payload>> turn(
            Region region, InFlightLoad load, Duration patience) {
        String name = load.leaseName();
        KeyLeases.Ticket ticket = new KeyLeases.Ticket("", tickets.incrementAndGet());
        CompletableFuture<String> grant = leases.acquire(name, ticket);
        // A load ends under its key lock, and a grant answers a client.
        var unused =
                load.ended()
                        .thenRun(
                                () ->
                                        timers.schedule(
                                                Duration.ZERO, () -> leases.release(name, ticket)));
        Timers.Timer timer = timers.schedule(patience, () -> grant.complete(""));
        return grant.thenApply(
                previous -> {
                    timer.cancel();
                    return Optional.ofNullable(region.peek(load.id().key(), load.origin()))
                            .map(entry -> entry.value());
                });
    }
}
