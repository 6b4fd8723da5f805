package io.mpreg.bench.gate;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.Publication;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Publications and calls of one caller, on names of its own. */
final class GateTraffic {
    private static final int TOPICS = 16;
    private static final int BURST = 256;
    private static final int CALLS = 64;
    private static final long PAUSE_NS = 10_000;
    private static final long PATIENCE_NS = 30_000_000_000L;

    private final MpregClient sender;
    private final String function;
    private final Publication[] publications = new Publication[TOPICS];
    private final AtomicLong received = new AtomicLong();
    private long published;

    GateTraffic(String prefix, MpregClient sender, MpregClient receiver) {
        this.sender = sender;
        this.function = prefix + ".answer";
        Payload payload = new Payload("application/octet-stream", new byte[128]);
        Arrays.setAll(publications, i -> Publication.on(prefix + ".t" + i).payload(payload));
        receiver.topics()
                .subscribe(
                        prefix + ".*",
                        Payload.class,
                        message -> received.lazySet(received.getPlain() + 1));
        receiver.rpc().register(FunctionSpec.named(function), call -> 1);
    }

    /** Publishes a burst, waits until at most two bursts are in flight, and returns its size. */
    int publish() {
        for (int i = 0; i < BURST; i++) {
            sender.topics().publishAsync(publications[i % TOPICS]);
        }
        published += BURST;
        long begun = System.nanoTime();
        while (received.get() < published - 2 * BURST) {
            if (System.nanoTime() - begun > PATIENCE_NS) {
                throw new IllegalStateException(
                        "only " + received + " of " + published + " messages arrived");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        return BURST;
    }

    /** Makes concurrent calls, waits for them, and returns their number. */
    int call() {
        CompletableFuture<?>[] calls = new CompletableFuture<?>[CALLS];
        Arrays.setAll(calls, i -> sender.rpc().callAsync(function, i).toCompletableFuture());
        CompletableFuture.allOf(calls).join();
        return CALLS;
    }
}
