package io.mpreg.engine.rpc.durable;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.QueuePage;
import io.mpreg.engine.rpc.spi.RequestMoves;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The queue whose records are durable requests, their facts and their results. */
public final class CallQueue {

    /**
     * The queue of a node's own requests. Its name decides whether new requests are replicated
     * instead.
     */
    public static final String OWN = RequestMoves.QUEUE;

    /** The queue of the replicated requests of all nodes. */
    public static final String REPLICATED = RequestMoves.REPLICATED_QUEUE;

    private static final int PAGE = 256;
    private static final long PAGE_BYTES = 4 << 20;

    final CallServices services;
    final String name;

    /** The clock by which requests age, in milliseconds. */
    final LongSupplier clock;

    /** The time of its last recovery without a majority; 0 if there was none. */
    final LongSupplier recoveredAt;

    /** The queue in which released versions have kept the results. */
    private final String formerResults;

    private final Consumer<CompletableFuture<?>> await;

    private CallQueue(
            CallServices services,
            String name,
            String formerResults,
            LongSupplier clock,
            LongSupplier recoveredAt,
            Consumer<CompletableFuture<?>> await) {
        this.recoveredAt = recoveredAt;
        this.services = services;
        this.name = name;
        this.formerResults = formerResults;
        this.clock = clock;
        this.await = await;
    }

    static CallQueue own(CallServices services) {
        return new CallQueue(
                services,
                OWN,
                "mpreg.rpc.results",
                services.host().platform().clock()::millis,
                () -> 0,
                Futures::join);
    }

    /**
     * Returns the replicated queue.
     *
     * @param await waits for a future that depends on other nodes
     */
    public static CallQueue replicated(
            CallServices services,
            LongSupplier clock,
            LongSupplier recoveredAt,
            Consumer<CompletableFuture<?>> await) {
        return new CallQueue(
                services, REPLICATED, "mpreg.rpc.replicated.results", clock, recoveredAt, await);
    }

    private QueueSpec.Builder spec() {
        return QueueSpec.builder(name).maxDepth(services.host().settings().durable().maxCalls());
    }

    /** Creates the queue if it is missing; it blocks. */
    public void create(int replicas) {
        if (replicas > 1 || services.queues().info(name).isEmpty()) {
            services.queues().create(spec().replicas(replicas).build());
        }
    }

    /** Shows the configured limit in the queue's settings, as it may have changed; it blocks. */
    public void applyLimit() {
        QueueSpec spec = spec().build();
        if (services.queues()
                .info(name)
                .filter(has -> !spec.differences(has.settings()).isEmpty())
                .isPresent()) {
            services.queues().configure(spec);
        }
    }

    /** Passes on the results of a released version, and deletes their queue; it blocks. */
    void drainFormerResults(Function<WaitingMessage, CompletableFuture<?>> copier) {
        NodeQueueClient queues = services.queues();
        if (queues.info(formerResults).isEmpty()) {
            return;
        }
        Optional<String> cursor = Optional.empty();
        do {
            List<WaitingMessage> page = new ArrayList<>();
            AtomicLong bytes = new AtomicLong();
            cursor =
                    queues.browse(
                            new QueuePage(formerResults, PAGE, cursor),
                            result ->
                                    bytes.getAndAdd(result.payload().size()) < PAGE_BYTES
                                            && page.add(result));
            await.accept(Futures.forAll(page, copier));
        } while (cursor.isPresent());
        queues.delete(formerResults);
    }
}
