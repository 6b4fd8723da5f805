package io.mpreg.engine.cluster;

import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One process on a {@link SimulatedNetwork}: its end of the group, and timers and workers that stop
 * when it does.
 */
public final class SimulatedGroup implements Group {
    private final SimulatedNetwork network;
    private final Member self;
    private final Thread driver = Thread.currentThread();
    private final List<Runnable> overdue = new ArrayList<>();
    private volatile long clockOffset;
    volatile @Nullable Listener listener;
    volatile List<Member> view;
    volatile Greetings greetings = Greetings.NONE;
    volatile ReleaseCheck admission = ReleaseCheck.NONE;
    volatile boolean paused;
    volatile boolean dead;
    volatile long viewNumber;

    SimulatedGroup(SimulatedNetwork network, Member self) {
        this.network = network;
        this.self = self;
        view = List.of(self);
    }

    /** Sets the error of this process's wall clock. */
    public SimulatedGroup clockOffset(Duration offset) {
        clockOffset = offset.toMillis();
        return this;
    }

    /** Returns a platform whose tasks run on the thread that advances the time. */
    public Platform platform() {
        VirtualTime time = network.time();
        long origin = self.incarnation() >>> 14;
        Clock clock =
                new Clock() {
                    @Override
                    public long nanos() {
                        return origin + time.nanos();
                    }

                    @Override
                    public long millis() {
                        return time.millis() + clockOffset;
                    }
                };
        return new Platform(clock, this::schedule, workers(), Thread::new);
    }

    Timers.Timer schedule(Duration delay, Runnable task) {
        AtomicReference<@Nullable Runnable> open = new AtomicReference<>(task);
        network.time()
                .schedule(
                        delay,
                        () ->
                                run(
                                        () -> {
                                            Runnable due = open.getAndSet(null);
                                            if (due != null) {
                                                due.run();
                                            }
                                        }));
        return () -> open.getAndSet(null) != null;
    }

    /** Runs a task now, after the pause, or never. */
    void run(Runnable task) {
        if (dead) {
            return;
        }
        if (paused) {
            overdue.add(task);
        } else {
            task.run();
        }
    }

    void resume() {
        paused = false;
        List<Runnable> due = List.copyOf(overdue);
        overdue.clear();
        due.forEach(this::run);
    }

    @Override
    public Member self() {
        return self;
    }

    @Override
    public Executor workers() {
        return task -> schedule(Duration.ZERO, task);
    }

    @Override
    public void greetWith(Greetings given) {
        greetings = given;
    }

    @Override
    public void admitBy(ReleaseCheck check) {
        admission = check;
        if (check.witness().greeting().length > 0) {
            network.judgePeers();
        }
    }

    @Override
    public ReleaseLevel release(Member member) {
        return network.release(member);
    }

    @Override
    public Discovery discovery() {
        return network.discovery(this);
    }

    @Override
    public String url() {
        return "ws://" + self.node() + ".invalid/mpreg/fabric";
    }

    @Override
    public void start(Listener listener) {
        this.listener = listener;
        network.agreeAfter(Duration.ofMillis(20));
    }

    @Override
    public void send(Member to, byte[] message, int length, Runnable done) {
        network.send(this, to, Arrays.copyOf(message, length), done);
    }

    @Override
    public void await(CompletableFuture<?> future) {
        if (dead) {
            // A killed process is closed only to free its resources, and waits for nobody.
            future.complete(null);
        }
        if (!Thread.currentThread().equals(driver)) {
            Group.super.await(future);
        }
        for (int millis = 0; millis < 120_000 && !future.isDone(); millis++) {
            network.advance(Duration.ofMillis(1));
        }
        if (!future.isDone()) {
            throw new AssertionError("no answer within two minutes of virtual time");
        }
    }

    @Override
    public void await(CompletableFuture<?> future, Duration limit) {
        if (!Thread.currentThread().equals(driver)) {
            Group.super.await(future, limit);
            return;
        }
        for (long left = limit.toMillis(); left > 0 && !future.isDone(); left--) {
            network.advance(Duration.ofMillis(1));
        }
    }

    @Override
    public void close() {
        dead = true;
        network.agreeAfter(Duration.ofMillis(20));
    }

    @Override
    public boolean allowsThreads() {
        return false;
    }
}
