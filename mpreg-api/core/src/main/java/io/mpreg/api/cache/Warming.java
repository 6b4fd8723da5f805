package io.mpreg.api.cache;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.spi.CleanCall;
import io.mpreg.api.spi.ThreadTransaction;
import io.mpreg.wire.cache.EntryOrigin;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One warm-up, which loads missing keys in parallel.
 *
 * <p><b>Threads.</b> Works on the executor of its options, or on the caller's thread without one.
 */
final class Warming<T> {

    /** The errors that fail one key rather than the whole warm-up. */
    private static final Set<ErrorCode> KEY_ERRORS =
            EnumSet.of(
                    ErrorCode.EXECUTION_FAILED,
                    ErrorCode.BAD_REQUEST,
                    ErrorCode.LIMIT_REACHED,
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    ErrorCode.CONVERSION,
                    ErrorCode.TIMED_OUT);

    private final CacheClient region;
    private final Class<T> type;
    private final CacheLoader<T> loader;
    private final WarmOptions options;
    private final CompletableFuture<WarmUp> result = new CompletableFuture<>();
    private final @Nullable Object correlation = Correlation.capture();
    private final Queue<String> open;
    private final Map<String, MpregException> failures = new HashMap<>();
    private final int keys;
    private int loaded;
    private int present;
    private int workers;

    Warming(
            CacheClient region,
            Collection<String> keys,
            Class<T> type,
            CacheLoader<T> loader,
            WarmOptions options) {
        this.region = region;
        this.type = type;
        this.loader = loader;
        this.options = options;
        this.open = new ArrayDeque<>(new LinkedHashSet<>(keys));
        this.keys = open.size();
    }

    CompletionStage<WarmUp> start() {
        Executor executor = options.executor().orElse(Runnable::run);
        int wanted = Math.min(options.parallelism(), keys);
        synchronized (this) {
            workers = wanted + 1;
        }
        for (int worker = 0; worker < wanted; worker++) {
            try {
                executor.execute(this::worker);
            } catch (RejectedExecutionException e) {
                refused(e, wanted - worker);
                break;
            }
        }
        leave();
        return result;
    }

    /** Continues with fewer workers, or fails if there is none. */
    private synchronized void refused(RejectedExecutionException why, int missing) {
        workers -= missing;
        if (workers == 1 && !open.isEmpty()) {
            fail(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "the executor refused the loader of region '" + region.region() + "'",
                            Map.of(),
                            why));
        }
    }

    private void worker() {
        Object before = Correlation.enter(correlation);
        try {
            String key;
            while ((key = next()) != null) {
                warm(key);
            }
        } finally {
            Correlation.leave(before);
            leave();
        }
    }

    private synchronized @Nullable String next() {
        return result.isDone() ? null : open.poll();
    }

    private void leave() {
        WarmUp end;
        synchronized (this) {
            workers--;
            if (workers > 0) {
                return;
            }
            end = state();
        }
        result.complete(end);
    }

    private void warm(String key) {
        boolean[] mine = new boolean[1];
        MpregException failure = null;
        try {
            if (!region.containsFitting(key, EntryOrigin.of(options.put(), type))) {
                region.getOrLoad(
                        key,
                        type,
                        missing -> {
                            mine[0] = true;
                            return CleanCall.call(
                                    ThreadTransaction.ofServer(), () -> loader.load(missing));
                        },
                        options.put());
            }
        } catch (MpregException e) {
            if (!KEY_ERRORS.contains(e.code())) {
                fail(e);
                return;
            }
            failure = e;
        } catch (RuntimeException | Error e) {
            fail(e);
            return;
        }
        done(key, mine[0], failure);
    }

    private synchronized void done(String key, boolean mine, @Nullable MpregException failure) {
        if (failure != null) {
            failures.put(key, failure);
        } else if (mine) {
            loaded++;
        } else {
            present++;
        }
        try {
            options.progress().accept(state());
        } catch (RuntimeException e) {
            fail(
                    MpregException.of(
                            ErrorCode.EXECUTION_FAILED,
                            "the progress listener failed: " + e,
                            Map.of("key", key),
                            e));
        }
    }

    private void fail(Throwable failure) {
        result.completeExceptionally(failure);
    }

    private WarmUp state() {
        return new WarmUp(keys, loaded, present, failures);
    }
}
