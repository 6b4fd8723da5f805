package io.mpreg.engine.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated group for a node with real worker threads. A wait blocks its thread, and its limit is
 * in virtual time.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ThreadedGroup implements Group {
    private final SimulatedGroup group;
    private final Platform platform;
    private final Set<Runnable> awaited = ConcurrentHashMap.newKeySet();
    private final Consumer<CompletableFuture<?>> localWork;
    private volatile @Nullable Thread closer;

    /**
     * Creates a group.
     *
     * @param localWork waits for a future only while the workers are busy
     */
    public ThreadedGroup(
            SimulatedGroup group, Platform platform, Consumer<CompletableFuture<?>> localWork) {
        this.localWork = localWork;
        this.group = group;
        this.platform = platform;
    }

    /**
     * Fails all present and later waits, because the node is gone. The calling thread may still
     * close the node, and then waits for no other member.
     */
    public void abandon() {
        closer = Thread.currentThread();
        awaited.forEach(Runnable::run);
    }

    /** Shows a killed node a view without the others, so that closing it attempts no hand-over. */
    public void forgetOthers() {
        Objects.requireNonNull(group.listener).view(List.of(self()), false);
    }

    @Override
    public void await(CompletableFuture<?> future) {
        endOf(future).join();
    }

    @Override
    public void await(CompletableFuture<?> future, Duration limit) {
        CompletableFuture<Boolean> end = endOf(future);
        Timers.Timer timer = platform.timers().schedule(limit, () -> end.complete(false));
        try {
            end.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new AssertionError("the end of a wait never fails", e);
        } finally {
            timer.cancel();
        }
    }

    private CompletableFuture<Boolean> endOf(CompletableFuture<?> future) {
        Runnable fail =
                () ->
                        future.completeExceptionally(
                                MpregException.of(
                                        ErrorCode.UNAVAILABLE,
                                        "node '" + self().node() + "' is down"));
        awaited.add(fail);
        if (Thread.currentThread().equals(closer)) {
            localWork.accept(future);
            future.complete(null);
        } else if (closer != null) {
            fail.run();
        }
        return future.handle((value, failure) -> awaited.remove(fail));
    }

    @Override
    public Member self() {
        return group.self();
    }

    @Override
    public String url() {
        return group.url();
    }

    @Override
    public Executor workers() {
        return platform.workers();
    }

    @Override
    public void start(Listener listener) {
        group.start(listener);
    }

    @Override
    public void send(Member to, byte[] message, int length, Runnable done) {
        group.send(to, message, length, done);
    }

    @Override
    public void greetWith(Greetings greetings) {
        group.greetWith(greetings);
    }

    @Override
    public void admitBy(ReleaseCheck check) {
        group.admitBy(check);
    }

    @Override
    public Discovery discovery() {
        return group.discovery();
    }

    @Override
    public boolean allowsThreads() {
        return false;
    }

    @Override
    public void close() {
        group.close();
    }
}
