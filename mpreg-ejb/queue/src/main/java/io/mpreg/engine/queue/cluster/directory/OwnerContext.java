package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.queue.definition.QueueDefinitions;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.host.ServedQueues;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.spi.OwnerSettings;
import io.mpreg.engine.registry.spi.SharedRegistry;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The services that the parts of a node's cluster-wide queues share. */
public record OwnerContext(
        Cluster cluster,
        QueueContext shared,
        ServedQueues host,
        QueueDefinitions definitions,
        Gate gate,
        MemoryAccount memory) {
    public Scheduler workers() {
        return cluster.workers();
    }

    public OwnerSettings settings() {
        return shared.settings.owners();
    }

    /** Returns the monotonic time in milliseconds. */
    public long now() {
        return shared.now();
    }

    public SharedRegistry registry() {
        return definitions.registry();
    }

    /** Returns this node's own store as a home. */
    public QueueHome here() {
        return QueueHome.node(cluster.self().node());
    }

    public boolean isSelf(@Nullable Member member) {
        return cluster.self().equals(member);
    }

    /** Returns the context of a caller on another node. */
    public ClientContext client(Caller caller) {
        return new ClientContext(caller, Codecs.plain(), gate, workers());
    }

    /** Makes an attempt after a pause. */
    public <T> CompletableFuture<T> later(Supplier<CompletableFuture<T>> attempt) {
        return workers().pause(Scheduler.POLL).thenCompose(over -> attempt.get());
    }

    /** Blocks until a future is done or a time has passed. */
    public void awaitDone(CompletableFuture<?> future, Duration limit) {
        if (!future.isDone()) {
            CompletableFuture<Boolean> done = future.handle((value, failure) -> true);
            Timers.Timer timer =
                    shared.platform.timers().schedule(limit, () -> done.complete(false));
            cluster.await(done);
            timer.cancel();
        }
    }

    /**
     * Blocks for a result that depends on other nodes, and throws its failure with the caller's
     * stack trace.
     */
    public <T> T await(CompletableFuture<T> future) {
        return cluster.questions().await(future);
    }

    public static MpregException stopping() {
        return MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
    }

    /** Returns whether {@code auto} covers a queue. */
    public boolean marksAuto(String queue) {
        return shared().settings.replication().isAuto(queue);
    }
}
