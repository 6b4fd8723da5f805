package io.mpreg.engine.session.poll;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.monitor.NodeMonitor;
import io.mpreg.engine.session.core.SessionHost;
import io.mpreg.engine.session.spi.DeliveryReceipt;
import io.mpreg.engine.session.spi.PollAnswer;
import io.mpreg.engine.session.spi.PollSpec;
import io.mpreg.engine.session.spi.ReceiptUse;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * The polls of workers without a connection, and their receipts. A delivery stays with the node
 * that has answered the poll, as it would with a session.
 *
 * <p><b>Bounds.</b> Waiting polls and their consumers have a {@link UserQuota}, beyond which new
 * ones are refused and counted.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Polls {
    /** The heap of a waiting request, most of it in the server. */
    private static final int POLL_BYTES = 8 << 10;

    private static final int CONSUMER_BYTES = 4 << 10;

    /** The time without a poll after which a consumer ends. It is longer than any poll. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private static final Duration SWEEP = Duration.ofSeconds(2);
    private static final long RETRY_AFTER_MS = 1_000;

    private record Key(
            String user, Set<String> roles, ConsumerSpec consumer, boolean longRetries) {}

    private final SessionHost host;
    private final Scheduler workers;
    private final PolledDeliveries held;
    private final UserQuota quota;
    private final Map<Key, SharedConsumer> consumers = new ConcurrentHashMap<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean sweeping = new AtomicBoolean();
    private final LongAdder refused = new LongAdder();
    private volatile boolean leaving;
    private volatile boolean closed;

    public Polls(SessionHost host) {
        this.host = host;
        this.workers = new Scheduler(host.platform().workers(), host.platform(), () -> closed);
        this.held = new PolledDeliveries(host);
        this.quota = new UserQuota(host, "waiting polls");
    }

    /** Registers its gauges. */
    public void gauges(NodeMonitor monitor) {
        monitor.gauge("rest.polls", waiting::get);
        monitor.gauge("rest.pollsRefused", refused::sum);
        monitor.gauge("rest.receipts", held::size);
    }

    /**
     * Starts a poll. Only the first one of a consumer blocks, and only while its queue has no
     * owner. Cancelling the result withdraws the poll.
     */
    public CompletableFuture<PollAnswer> poll(SessionClient client, PollSpec spec) {
        Permissions user = client.permissions();
        user.authorizeRead(Action.CONSUME, spec.consumer().queue());
        user.admitWork();
        CompletableFuture<PollAnswer> answer = admit(user);
        Key key =
                new Key(
                        user.caller().principal(),
                        user.caller().roles(),
                        spec.consumer(),
                        spec.longRetries());
        SharedConsumer fresh = new SharedConsumer(host, held, user, workers);
        SharedConsumer consumer =
                consumers.compute(
                        key,
                        (same, known) -> {
                            SharedConsumer chosen = known == null ? fresh : known;
                            chosen.lastPoll = held.now();
                            return chosen;
                        });
        consumer.add(spec, answer);
        if (consumer.equals(fresh)) {
            start(key, fresh, client, spec);
        }
        if (leaving) {
            consumer.refusePolls(leaving());
        }
        return answer;
    }

    private CompletableFuture<PollAnswer> admit(Permissions user) {
        if (leaving) {
            throw leaving();
        }
        Optional<MpregException> full = quota.refusal(user);
        if (full.isPresent()) {
            refused.increment();
            throw full.get();
        }
        quota.add(user, POLL_BYTES);
        waiting.incrementAndGet();
        CompletableFuture<PollAnswer> answer = new CompletableFuture<>();
        var unused =
                answer.whenComplete(
                        (messages, failure) -> {
                            waiting.decrementAndGet();
                            quota.release(user, POLL_BYTES);
                            if (failure instanceof MpregLimitException) {
                                refused.increment();
                            }
                        });
        return answer;
    }

    private void start(Key key, SharedConsumer consumer, SessionClient client, PollSpec spec) {
        Permissions user = client.permissions();
        long bytes = CONSUMER_BYTES + 2L * spec.consumer().selector().orElse("").length();
        quota.add(user, bytes);
        consumer.ended()
                .thenRun(
                        () -> {
                            consumers.remove(key, consumer);
                            quota.release(user, bytes);
                        });
        sweepLater();
        consumer.attach(client.queues(), spec);
    }

    /**
     * Uses receipts that this node has issued. It does not block.
     *
     * @return a future for each, which fails with the reason of a refusal
     */
    public List<CompletableFuture<Void>> use(
            Permissions user, String queue, List<DeliveryReceipt> receipts, ReceiptUse use) {
        user.authorizeRead(Action.CONSUME, queue);
        return held.use(user, receipts, use);
    }

    private void sweepLater() {
        if (!consumers.isEmpty() && sweeping.compareAndSet(false, true)) {
            workers.upkeep(SWEEP, this::sweep);
        }
    }

    private void sweep() {
        sweeping.set(false);
        long idle = held.now() - IDLE.toMillis();
        consumers.forEach(
                (key, consumer) -> {
                    if (consumer.sweep()
                            && consumers.computeIfPresent(
                                            key,
                                            (same, known) ->
                                                    known.equals(consumer)
                                                                    && (known.lastPoll < idle
                                                                            || known.isVisitOver())
                                                            ? null
                                                            : known)
                                    == null) {
                        consumer.end(leaving());
                    }
                });
        sweepLater();
    }

    /**
     * Sends the polls to other nodes, until {@link #resume}.
     *
     * @return a future that completes when the workers have used their receipts, or after a limit
     */
    public CompletableFuture<Boolean> drain(Duration limit) {
        leaving = true;
        consumers.values().forEach(consumer -> consumer.refusePolls(leaving()));
        return workers.until(() -> held.size() == 0, limit)
                .whenComplete((settled, failure) -> endAll());
    }

    public void resume() {
        endAll();
        leaving = closed;
    }

    /** Fails the waiting polls, and returns the unsettled deliveries to their queues. */
    public void endAll() {
        consumers.values().forEach(consumer -> consumer.end(leaving()));
    }

    /** Ends all polls for good. */
    public void close() {
        closed = true;
        leaving = true;
        endAll();
    }

    private static MpregException leaving() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "the node is stopping or draining; poll again",
                Map.of("retryAfterMs", RETRY_AFTER_MS));
    }
}
