package io.mpreg.engine.rpc.durable;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.rpc.spi.DurableSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The two queues of durable requests: a request stays in the first until its result is in the
 * second.
 */
public final class CallQueues {
    /**
     * The queue of a node's own requests. Its name decides whether new requests are replicated
     * instead.
     */
    public static final String OWN = "mpreg.rpc.calls";

    /** The queue of the replicated requests of all nodes. */
    public static final String REPLICATED = "mpreg.rpc.replicated.calls";

    /**
     * More retries than fit into the maximum lifetime, so that only the lifetime ends a request.
     */
    private static final int MAX_RETRIES = 32_000;

    private static final Duration ACK_TIMEOUT = Duration.ofMinutes(5);

    final CallServices services;
    final String calls;
    final ResultStore results;

    /** The clock by which requests age, in milliseconds. */
    final LongSupplier clock;

    private final String resultQueue;

    private CallQueues(
            CallServices services,
            String calls,
            String resultQueue,
            String account,
            LongSupplier clock) {
        this.clock = clock;
        this.services = services;
        this.calls = calls;
        this.resultQueue = resultQueue;
        this.results = new ResultStore(services, resultQueue, account);
    }

    static CallQueues own(CallServices services) {
        return new CallQueues(
                services,
                OWN,
                "mpreg.rpc.results",
                "rpc results",
                services.host().platform().clock()::millis);
    }

    public static CallQueues replicated(CallServices services, LongSupplier clock) {
        return new CallQueues(
                services,
                REPLICATED,
                "mpreg.rpc.replicated.results",
                "rpc replicated results",
                clock);
    }

    /** Creates the missing queues; it blocks. */
    public void create(int replicas) {
        QueueClient queues = services.queues();
        specs().stream()
                .map(spec -> spec.replicas(replicas).build())
                .filter(spec -> replicas > 1 || queues.info(spec.name()).isEmpty())
                .forEach(queues::create);
    }

    /**
     * Gives the queues the configured limits, which may have changed since their creation; it
     * blocks.
     */
    public void applyLimits() {
        QueueClient queues = services.queues();
        specs().stream()
                .map(QueueSpec.Builder::build)
                .filter(
                        spec ->
                                queues.info(spec.name())
                                        .filter(has -> !spec.differences(has.settings()).isEmpty())
                                        .isPresent())
                .forEach(queues::configure);
    }

    private List<QueueSpec.Builder> specs() {
        DurableSettings settings = services.host().settings().durable();
        return List.of(
                QueueSpec.builder(resultQueue)
                        .maxDepth(settings.maxResults())
                        .timeToLive(settings.resultTime())
                        .deadLetter(false),
                QueueSpec.builder(calls)
                        .maxDepth(settings.maxCalls())
                        .maxRetries(MAX_RETRIES)
                        .ackTimeout(ACK_TIMEOUT));
    }
}
