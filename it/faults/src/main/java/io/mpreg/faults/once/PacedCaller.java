package io.mpreg.faults.once;

import io.mpreg.api.MpregException;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.faults.rig.RigNode;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A thread that repeats a step at one node, through all failures, with random pauses. */
final class PacedCaller {
    private static final int MAX_PAUSE_MS = 150;

    /** One operation, or a few that belong together. */
    @FunctionalInterface
    interface Step {
        /** Returns whether the step has succeeded; a failed request may throw. */
        boolean run(PacedCaller caller) throws InterruptedException;
    }

    private final RigNode node;
    private final Random random;
    private final Thread thread;
    private @Nullable NodeProbe probe;
    private volatile boolean stopped;
    private volatile String lastFailure = "none";
    private volatile @Nullable RuntimeException crash;

    /** The time at which the last successful step began. */
    private volatile long succeeded = System.nanoTime();

    PacedCaller(String name, RigNode node, long seed, Step step) {
        this.node = node;
        random = new Random(seed);
        thread = new Thread(() -> repeat(step), name + " at " + node);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void repeat(Step step) {
        try {
            while (!stopped) {
                attempt(step);
                TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_PAUSE_MS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            crash = e;
        } finally {
            if (probe != null) {
                probe.close();
            }
        }
    }

    private void attempt(Step step) throws InterruptedException {
        long began = System.nanoTime();
        try {
            if (step.run(this)) {
                succeeded = began;
            }
            lastFailure = "none";
        } catch (IllegalStateException | CompletionException | MpregException e) {
            lastFailure = String.valueOf(e.getMessage());
        }
    }

    /** Returns the caller's own connection, which is a new one if the last has ended. */
    NodeProbe probe() {
        if (probe == null || !probe.isOpen()) {
            probe = new NodeProbe(node.spec());
        }
        return probe;
    }

    Random random() {
        return random;
    }

    /** Returns a description of the caller, unless a step that began after a time has succeeded. */
    Optional<String> stalledSince(long nanoTime) {
        if (crash != null) {
            throw new IllegalStateException(this + " has failed: " + crash, crash);
        }
        return succeeded - nanoTime > 0
                ? Optional.empty()
                : Optional.of(this + " (error of its last step: " + lastFailure + ")");
    }

    /** Lets the thread end after its present step. */
    void stop() {
        stopped = true;
    }

    boolean hasEnded() {
        return !thread.isAlive();
    }

    @Override
    public String toString() {
        return thread.getName();
    }
}
