package io.mpreg.engine.rpc.workflow;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The waits for events of one store's requests, with their heap.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class Watches {

    private final AwaitedTopics topics;
    private final WorkflowServices services;
    private final LongSupplier clock;
    private final AtomicLong offeredUntil = new AtomicLong();

    Watches(AwaitedTopics topics, WorkflowServices services, LongSupplier clock) {
        this.topics = topics;
        this.services = services;
        this.clock = clock;
    }

    /**
     * Begins the waits of a request. The future completes when every later message reaches them.
     */
    CompletableFuture<Void> begin(WorkflowHandle resident, List<Watch> watches) {
        resident.watches = watches.toArray(Watch[]::new);
        watches.forEach(watch -> count(watch, 1));
        return Futures.forAll(watches, topics::add);
    }

    /** Ends the waits of a request, but for the events that pass a test. */
    void retain(WorkflowHandle resident, IntPredicate needed) {
        if (resident.watches.length == 0) {
            return;
        }
        Map<Boolean, List<Watch>> parts;
        synchronized (resident) {
            parts =
                    Arrays.stream(resident.watches)
                            .collect(Collectors.partitioningBy(watch -> needed.test(watch.event)));
            resident.watches = parts.getOrDefault(true, List.of()).toArray(Watch[]::new);
        }
        for (Watch ended : parts.getOrDefault(false, List.of())) {
            topics.remove(ended);
            count(ended, -1);
        }
    }

    private void count(Watch watch, int change) {
        if (change > 0) {
            services.memory().add(watch.bytes());
        } else {
            services.memory().release(watch.bytes());
        }
    }

    /** Completes when the messages until now have been offered. */
    CompletableFuture<?> catchUp() {
        long now = clock.getAsLong();
        return topics.caughtUp()
                .thenApply(offered -> offeredUntil.accumulateAndGet(now, Math::max));
    }

    /**
     * Returns whether all messages until a time have been offered, so that a wait may end there.
     */
    boolean haveOfferedAll(long until) {
        return until <= offeredUntil.get();
    }

    CompletableFuture<?> dropUnused() {
        return topics.dropUnused();
    }

    void start() {
        topics.start();
    }

    void close() {
        topics.close();
    }
}
