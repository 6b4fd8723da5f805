package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.cli.terminal.CommandFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One run of a program that may go on only while a lock is held. */
final class LockedProcess {
    /** The time that a program gets to end when this JVM is told to end. */
    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(10);

    /** A loss is known a tenth of the time to live ahead, and the program gets half of that. */
    private static final int TTL_PER_GRACE = 20;

    private final FencedLock lock;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CompletableFuture<Void> shutdown = new CompletableFuture<>();
    private final CompletableFuture<Void> graceOver = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    LockedProcess(FencedLock lock, Duration ttl) {
        this.lock = lock;
        lock.onLost(() -> demandEnd(lost, ttl.dividedBy(TTL_PER_GRACE)));
    }

    /**
     * Runs the program with the streams of this JVM, releases the lock, and returns the exit code.
     */
    int run(List<String> command) {
        try (lock) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown));
            checkHeld("the command did not run");
            Process process = start(command);
            CompletableFuture.anyOf(process.onExit(), lost, shutdown).join();
            if (process.isAlive()) {
                stop(process);
            }
            int exitCode = process.onExit().join().exitValue();
            checkHeld("the command has ended with the exit code " + exitCode);
            return exitCode;
        } finally {
            released.complete(null);
        }
    }

    /** Ends the program, and waits until the lock is released. */
    void shutDown() {
        demandEnd(shutdown, SHUTDOWN_GRACE);
        released.join();
    }

    private void demandEnd(CompletableFuture<Void> cause, Duration grace) {
        graceOver.completeOnTimeout(null, grace.toNanos(), TimeUnit.NANOSECONDS);
        cause.complete(null);
    }

    private void checkHeld(String outcome) {
        if (!lock.isHeld()) {
            throw CommandFailure.of(
                    ErrorCode.CONFLICT.id(),
                    "lock '" + lock.name() + "' was revoked, or not renewed in time; " + outcome);
        }
    }

    private Process start(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("MPREG_LOCK", lock.name());
        builder.environment().put("MPREG_FENCE", Long.toString(lock.fence()));
        try {
            return builder.start();
        } catch (IOException e) {
            throw CommandFailure.wrongUse(String.valueOf(e.getMessage()));
        }
    }

    /* The children are listed first, because they cannot be found once their parent has ended. */
    private void stop(Process process) {
        List<ProcessHandle> family = withDescendants(process.toHandle());
        family.forEach(ProcessHandle::destroy);
        CompletableFuture<?>[] ends =
                family.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
        CompletableFuture.anyOf(CompletableFuture.allOf(ends), graceOver).join();
        for (ProcessHandle member : family) {
            if (member.isAlive()) {
                withDescendants(member).forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static List<ProcessHandle> withDescendants(ProcessHandle parent) {
        return Stream.concat(Stream.of(parent), parent.descendants()).toList();
    }
}
