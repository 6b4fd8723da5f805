package io.mpreg.engine.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.counter.CounterInfo;
import io.mpreg.api.lock.LockClient;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.ErrorCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.registry.spi.LeaderQuestions;
import io.mpreg.engine.registry.spi.LeaderService;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.lock.CounterForms;
import io.mpreg.wire.lock.HeldLeases;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.lock.LeaseThreads;
import io.mpreg.wire.lock.LeasingClient;
import io.mpreg.wire.lock.LockForms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/**
 * The locks and counters of a node. It passes its clients' requests to the registry's leader, and
 * decides those of all nodes while it leads.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #leave} and {@link #close} block for a bounded time.
 */
public final class LockEngine implements AutoCloseable {

    private static final int MAX_HOLDER_LENGTH = 100;

    /** The part of a wait during which a simulator runs its network. */
    private static final Duration SIMULATED_WAIT = Duration.ofMinutes(2);

    private final LockContext context;
    private final LeaderQuestions leader;
    private final LeaderService<LockKeeper> locks;
    private final LeaderService<CounterKeeper> counters;
    private final HeldLeases held = new HeldLeases();
    private final Scheduler workers;

    /** The waiting requests of clients that can move to another node. */
    private final Map<LeaseId, LockRequest> movable = new ConcurrentHashMap<>();

    private final LongAdder acquired = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder added = new LongAdder();
    private final LongAdder notAdded = new LongAdder();

    /**
     * The waiting requests from this server. Those over the bridge lose their connection at the
     * stop too.
     */
    private final Map<LeaseId, LockRequest> inServer = new ConcurrentHashMap<>();

    private volatile boolean leaving;
    private volatile boolean stopping;
    private volatile boolean closed;

    /**
     * Creates the engine, before the cluster starts.
     *
     * @param patience the time for which a request waits for a leader
     */
    public LockEngine(
            LockSettings settings,
            Duration patience,
            String node,
            Optional<Cluster> cluster,
            Registry registry,
            Platform host,
            MemoryBudget memory) {
        // Requests of clients can block all of the node's workers, but not those of the cluster.
        Platform platform =
                new Platform(
                        host.clock(),
                        host.timers(),
                        cluster.<Executor>map(Cluster::workers).orElse(host.workers()),
                        host.threads());
        Questions questions = Questions.of(cluster, node);
        Member self =
                cluster.map(Cluster::self)
                        .orElseGet(() -> new Member(node, ThreadLocalRandom.current().nextLong()));
        LockContext shared =
                new LockContext(
                        settings,
                        platform,
                        memory.account("locks"),
                        cluster,
                        questions,
                        self,
                        new LongAdder());
        this.context = shared;
        this.workers = new Scheduler(platform.workers(), platform, () -> closed);
        this.leader = new LeaderQuestions(registry, questions, platform, patience);
        registry.declare(StoredLease.KIND);
        registry.declare(Fences.KIND);
        registry.declare(CounterKeeper.KIND);
        this.locks =
                new LeaderService<>(
                        registry, tenure -> new LockKeeper(shared, tenure), LockKeeper::close);
        this.counters =
                new LeaderService<>(
                        registry,
                        tenure -> new CounterKeeper(shared, tenure),
                        CounterKeeper::close);
        questions.answerLater(
                LockQuestions.ACQUIRE, (from, ask) -> locks.forQuestion().acquire(ask));
        questions.answerLater(
                LockQuestions.RENEW, (from, lease) -> locks.forQuestion().renew(lease));
        questions.answerLater(
                LockQuestions.RELEASE, (from, lease) -> locks.forQuestion().release(lease));
        questions.answerLater(
                LockQuestions.REVOKE, (from, lock) -> locks.forQuestion().revoke(lock));
        questions.answerLater(
                LockQuestions.LIST, (from, none) -> aside(locks.forQuestion().list()));
        questions.answerLater(
                CounterKeeper.ADD, (from, addition) -> counters.forQuestion().add(addition));
        questions.answerLater(
                CounterKeeper.RAISE, (from, least) -> counters.forQuestion().raise(least));
        questions.answerLater(
                CounterKeeper.FENCE, (from, least) -> locks.forQuestion().raiseFence(least));
        questions.answerLater(
                CounterKeeper.GET, (from, counter) -> counters.forQuestion().get(counter));
        questions.answerLater(
                CounterKeeper.REMOVE, (from, counter) -> counters.forQuestion().remove(counter));
        questions.answerLater(
                CounterKeeper.LIST, (from, none) -> aside(counters.forQuestion().list()));
    }

    /* Encoding a long listing must not hold up the decisions. */
    private <T> CompletableFuture<T> aside(CompletableFuture<T> listing) {
        return listing.thenApplyAsync(all -> all, workers);
    }

    /** Returns the locks of a caller in this process, whose leases the node renews. */
    public LockClient locks(ClientContext caller) {
        Platform platform = context.platform();
        LeaseThreads threads =
                new LeaseThreads(
                        platform.clock()::nanos,
                        (delay, action) -> platform.timers().schedule(delay, action)::cancel,
                        caller.callbacks());
        return new LeasingClient(
                leases(caller.permissions(), caller.caller().application()), threads, held);
    }

    /**
     * Returns the operations on leases for a caller who renews them itself.
     *
     * @param client the name of the holder, if the caller is no user
     */
    public LeaseService leases(Permissions permissions, String client) {
        String user = permissions.caller().principal();
        String holder =
                (user.isEmpty() ? client : user)
                        .codePoints()
                        .limit(MAX_HOLDER_LENGTH)
                        .collect(
                                StringBuilder::new,
                                StringBuilder::appendCodePoint,
                                StringBuilder::append)
                        .toString();
        return new NodeLeases(this, permissions, holder);
    }

    /** Returns the counters of a caller, whose stages complete on an executor. */
    public NodeCounters counters(Permissions permissions, Executor callbacks) {
        return new NodeCounters(this, permissions, callbacks);
    }

    /** Returns the last fence that any lock has got; 0 for none. It blocks. */
    public long lastFence() {
        return await(leader.ask(CounterKeeper.FENCE, 0L));
    }

    /** Returns all counters, whoever may see them. It blocks. */
    public List<CounterInfo> allCounters() {
        return await(leader.ask(CounterKeeper.LIST, Nothing.VALUE));
    }

    /**
     * Raises counters to the values of a backup, and the fence far beyond its one, since more were
     * granted after it. Nothing goes down. It blocks.
     */
    public void restore(List<CounterInfo> saved, long fence) {
        await(Futures.forAll(saved, counter -> leader.ask(CounterKeeper.RAISE, counter)));
        if (fence >= 0) {
            await(leader.ask(CounterKeeper.FENCE, fence + Fences.AFTER_RECOVERY));
        }
    }

    LeaderQuestions leader() {
        return leader;
    }

    Member self() {
        return context.self();
    }

    CompletableFuture<LockForms.Grant> acquire(Caller caller, Claim claim, Duration wait) {
        boolean remote = caller.origin() == Caller.Origin.REMOTE;
        if (!wait.isZero() && sendsAway(remote)) {
            failed.increment();
            return CompletableFuture.failedFuture(stopping());
        }
        LockRequest request = new LockRequest(leader, context.platform().clock(), claim, wait);
        CompletableFuture<LockForms.Grant> result = request.run();
        if (!wait.isZero()) {
            Map<LeaseId, LockRequest> waiters = remote ? movable : inServer;
            waiters.put(claim.id(), request);
            request.over().thenRun(() -> waiters.remove(claim.id()));
            if (sendsAway(remote)) {
                request.fail(stopping());
            }
        }
        result.whenComplete(
                (grant, failure) -> {
                    if (failure == null) {
                        (grant.acquired() ? acquired : refused).increment();
                    } else if (!result.isCancelled()
                            && ErrorCodec.typed(failure).code() != ErrorCode.CANCELLED) {
                        failed.increment();
                    }
                });
        return result;
    }

    private MpregException stopping() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "node '" + self().node() + "' is stopping; wait for the lock at another node",
                Map.of("node", self().node(), "uncertain", false));
    }

    CompletableFuture<Long> add(CounterForms.Addition addition) {
        CompletableFuture<Long> result = leader.ask(CounterKeeper.ADD, () -> addition, false);
        result.whenComplete((value, failure) -> (failure == null ? added : notAdded).increment());
        return result;
    }

    /** Blocks for a result. An interrupt ends the wait, since that for a lock can be long. */
    <T> T await(CompletableFuture<T> result) {
        context.cluster()
                .filter(any -> !Thread.currentThread().isInterrupted())
                .ifPresent(members -> members.await(result, SIMULATED_WAIT));
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED,
                    "interrupted while waiting for the cluster; the request may still take effect",
                    Map.of("uncertain", true),
                    e);
        } catch (ExecutionException e) {
            MpregException error = ErrorCodec.typed(e);
            throw MpregException.of(
                    error.code(), String.valueOf(error.getMessage()), error.details(), error);
        }
    }

    public void report(MetricSink out) {
        out.value(Metric.LOCKS_HELD, locks.find().map(keeper -> keeper.held.count()).orElse(0));
        out.value(
                Metric.LOCK_WAITERS, locks.find().map(keeper -> keeper.waiting.count()).orElse(0));
        out.value(Metric.LOCK_REQUESTS, acquired.sum(), "acquired");
        out.value(Metric.LOCK_REQUESTS, refused.sum(), "refused");
        out.value(Metric.LOCK_REQUESTS, failed.sum(), "failed");
        out.value(Metric.LOCKS_EXPIRED, context.expired().sum());
        out.value(
                Metric.COUNTERS, counters.find().map(keeper -> keeper.counters.count()).orElse(0));
        out.value(Metric.COUNTER_ADDITIONS, added.sum(), "added");
        out.value(Metric.COUNTER_ADDITIONS, notAdded.sum(), "failed");
    }

    /** Sends waiting clients to other nodes, and hands over the leaderships of this process. */
    public void leave() {
        sendWaitersAway();
        awaitBriefly(held.standBy());
    }

    /*
     * This comes before any release. A lock that passed to a client whose connection is about to
     * end would stay taken for its whole time to live.
     */
    private void sendWaitersAway() {
        leaving = true;
        List<LockRequest> waiting = new ArrayList<>(movable.values());
        if (stopping) {
            waiting.addAll(inServer.values());
        }
        waiting.forEach(request -> request.fail(stopping()));
        awaitBriefly(Futures.forAll(waiting, LockRequest::over));
    }

    private boolean sendsAway(boolean remote) {
        return stopping || (remote && leaving);
    }

    /** Undoes {@link #leave}. */
    public void stay() {
        leaving = false;
        held.resume();
    }

    private void awaitBriefly(CompletableFuture<Void> end) {
        if (!end.isDone()) {
            Timers.Timer limit =
                    context.platform()
                            .timers()
                            .schedule(HeldLeases.PATIENCE, () -> end.complete(null));
            context.cluster().ifPresent(members -> members.await(end));
            end.join();
            limit.cancel();
        }
    }

    /**
     * Tells the holders in this process of their loss, while their releases still find a leader.
     */
    public void beginStop() {
        stopping = true;
        sendWaitersAway();
        awaitBriefly(held.close());
        held.abandon();
    }

    @Override
    public void close() {
        beginStop();
        closed = true;
        leader.close();
    }
}
