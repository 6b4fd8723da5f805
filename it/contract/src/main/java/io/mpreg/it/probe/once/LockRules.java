package io.mpreg.it.probe.once;

import io.mpreg.api.MpregClient;
import io.mpreg.api.counter.CounterClient;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LockClient;
import io.mpreg.api.lock.LockSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The uses of locks and counters that every kind of client must answer alike. */
public final class LockRules {

    private static final Duration LIMIT = Duration.ofSeconds(15);

    private LockRules() {}

    /** Returns the findings of a correct client, whose callbacks run in the given application. */
    public static String expected(String application) {
        return "exclusive true; handed on true; lost in "
                + application
                + "; held false; counted 1 6 7 7";
    }

    /** Uses a lock and a counter, and returns the findings. */
    public static String findings(MpregClient mpreg, String name)
            throws InterruptedException, ExecutionException, TimeoutException {
        List<String> findings = new ArrayList<>();
        LockClient locks = mpreg.locks();
        FencedLock first = locks.acquire(name, LIMIT);
        findings.add("exclusive " + locks.tryAcquire(name).isEmpty());
        CompletableFuture<Optional<FencedLock>> waiting =
                locks.acquireAsync(LockSpec.of(name).ttl(Duration.ofSeconds(2)).waitFor(LIMIT))
                        .toCompletableFuture();
        first.close();
        try (FencedLock second = valueOf(waiting).orElseThrow()) {
            findings.add("handed on " + (second.fence() > first.fence()));
            CompletableFuture<String> lost = new CompletableFuture<>();
            second.onLost(() -> lost.complete(Diary.application()));
            locks.revoke(name);
            findings.add("lost in " + valueOf(lost));
            findings.add("held " + second.isHeld());
        }
        CounterClient counters = mpreg.counters();
        findings.add(
                "counted "
                        + counters.increment(name)
                        + " "
                        + counters.add(name, 5)
                        + " "
                        + valueOf(counters.addAsync(name, 1).toCompletableFuture())
                        + " "
                        + counters.get(name));
        return String.join("; ", findings);
    }

    private static <T> T valueOf(CompletableFuture<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
