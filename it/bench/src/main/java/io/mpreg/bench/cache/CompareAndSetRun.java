package io.mpreg.bench.cache;

import io.mpreg.api.MpregException;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.AtomicResult;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.history.History;
import io.mpreg.history.Linearizability;
import io.mpreg.history.Register;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Two callers per node compete for one key of a replicated region, and the first node is killed
 * halfway.
 */
final class CompareAndSetRun {
    private static final int CALLERS = 2;

    private final List<CacheClient> regions;
    private final History<Register.CompareAndSet, Long> history = new History<>();
    private final AtomicLong values = new AtomicLong();
    private final AtomicLong latest = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private volatile boolean killed;

    CompareAndSetRun(List<CacheClient> regions) {
        this.regions = regions;
    }

    /** Fails if the history is not linearizable, or if a surviving node fails an operation. */
    void check(int operations, Runnable killFirst, Executor threads, Lines lines) {
        regions.get(0).configure(RegionSpec.defaults().mode(RegionSpec.Mode.REPLICATED));
        regions.get(0).put("k", 0L);
        long half = (long) operations * CALLERS * regions.size() / 2;
        long start = System.nanoTime();
        LongConsumer atHalf =
                number -> {
                    if (number == half) {
                        lines.result(
                                "compare_and_set_per_s",
                                Series.of(half * 1e9 / (System.nanoTime() - start)),
                                Map.of("keys", 1));
                        killed = true;
                        killFirst.run();
                    }
                };
        IntStream.range(0, CALLERS * regions.size())
                .mapToObj(
                        caller ->
                                CompletableFuture.runAsync(
                                        () -> call(caller / CALLERS, operations, atHalf), threads))
                .toList()
                .forEach(CompletableFuture::join);
        Linearizability.Verdict verdict = Linearizability.check(new Register(), history);
        lines.result(
                "linearizable",
                Series.of(verdict.linearizable() ? 1 : 0),
                Map.of(
                        "operations",
                        verdict.operations(),
                        "indefinite",
                        verdict.indefinite(),
                        "written",
                        written.get()));
        if (!verdict.linearizable()) {
            throw new IllegalStateException(verdict.explanation());
        }
    }

    private void call(int node, int operations, LongConsumer before) {
        try {
            for (int i = 0; i < operations; i++) {
                var input = new Register.CompareAndSet(latest.get(), values.incrementAndGet());
                before.accept(input.value());
                var call = history.invoke(input);
                AtomicResult result =
                        regions.get(node)
                                .atomic(
                                        "k",
                                        AtomicOperation.COMPARE_AND_SET,
                                        input.expected(),
                                        input.value());
                long found =
                        Objects.requireNonNull(
                                result.oldValue().as(Long.class), "the entry is gone");
                call.returned(found);
                latest.set(result.success() ? input.value() : found);
                written.addAndGet(result.success() ? 1 : 0);
            }
        } catch (MpregException e) {
            if (node != 0 || !killed) {
                throw e;
            }
        }
    }
}
