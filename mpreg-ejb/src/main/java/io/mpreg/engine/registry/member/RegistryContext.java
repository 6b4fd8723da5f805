package io.mpreg.engine.registry.member;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.RequestHandler;
import io.mpreg.engine.consensus.VotingGroups;
import io.mpreg.engine.registry.copy.RegistryCopy;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.RegistrySettings;
import io.mpreg.engine.registry.state.Lineage;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.SerialLoop;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The services that the parts of a member's registry share.
 *
 * <p><b>Threads.</b> Thread-safe. The parts decide in the steps of one loop.
 */
public final class RegistryContext {
    public final Cluster cluster;
    public final Scheduler workers;
    public final RegistrySettings settings;
    public final RegistryCopy copy;
    public final VotingGroups groups;
    private final Platform platform;
    private final UlidSource ulids;

    private final Runnable decide;
    private final SerialLoop loop;
    private final SerialLoop.Step step;
    private final Map<FrameType, RequestHandler> handlers = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public RegistryContext(
            Cluster cluster,
            Platform platform,
            UlidSource ulids,
            RegistrySettings settings,
            RegistryCopy copy,
            VotingGroups groups,
            Runnable step) {
        this.cluster = cluster;
        this.platform = platform;
        this.ulids = ulids;
        this.settings = settings;
        this.copy = copy;
        this.groups = groups;
        this.workers = cluster.workers();
        // Each source has one task at a time.
        this.loop = workers.loop();
        this.decide =
                () -> {
                    if (!closed) {
                        step.run();
                    }
                };
        this.step = loop.step(decide);
    }

    /** Returns the monotonic time in milliseconds. */
    long now() {
        return platform.clock().nanos() / 1_000_000;
    }

    long millis() {
        return platform.clock().millis();
    }

    long nextId() {
        return Definition.idOf(ulids.next());
    }

    Optional<Lineage> lineage() {
        return copy.agreed().lineage();
    }

    String self() {
        return cluster.self().node();
    }

    /** Has the loop take a step soon. */
    public void wake() {
        step.wake();
    }

    /** Runs a task in the loop, and then a step. */
    public void inLoop(Runnable task) {
        loop.execute(
                () -> {
                    task.run();
                    decide.run();
                });
    }

    /** Registers the handler of a request that this node may also {@link #ask} itself. */
    public void onRequest(FrameType type, RequestHandler handler) {
        handlers.put(type, handler);
        cluster.onRequest(type, handler);
    }

    /** Sends a request to any member, this one included. The result completes on a worker. */
    public CompletableFuture<byte[]> ask(
            Member to, FrameType type, byte[] request, Duration timeout) {
        CompletableFuture<byte[]> reply;
        if (to.equals(cluster.self())) {
            reply =
                    CompletableFuture.completedFuture(request)
                            .thenCompose(
                                    body ->
                                            Objects.requireNonNull(handlers.get(type))
                                                    .answer(to, body));
            CompletableFuture<byte[]> open = reply;
            Timers.Timer timer =
                    platform.timers()
                            .schedule(
                                    timeout,
                                    () ->
                                            open.completeExceptionally(
                                                    MpregException.of(
                                                            ErrorCode.TIMED_OUT,
                                                            "request '"
                                                                    + type
                                                                    + "' took too long; try again")));
            reply.whenComplete((body, failure) -> timer.cancel());
        } else {
            reply = cluster.ask(to, Lane.CONTROL, type, request, timeout);
        }
        return reply.whenCompleteAsync((body, failure) -> {}, workers);
    }

    public boolean isClosed() {
        return closed;
    }

    public void close() {
        closed = true;
    }

    static MpregException stopping() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
    }
}
