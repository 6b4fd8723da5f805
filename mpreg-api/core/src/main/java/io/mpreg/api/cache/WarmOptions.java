package io.mpreg.api.cache;

import io.mpreg.api.MpregRequestException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The options of a warm-up.
 *
 * @param parallelism the limit of concurrent loads, from 1 to 1000
 * @param put the options of the loaded entries
 * @param progress called after each key, by one thread at a time; an exception ends the warm-up
 * @param executor runs the loader; by default the client's callback threads, which in a server
 *     belong to the container
 * @since 0.1
 */
public record WarmOptions(
        int parallelism, PutOptions put, Consumer<WarmUp> progress, Optional<Executor> executor) {

    private static final int MAX_PARALLELISM = 1000;

    /** Four concurrent loads with the default put options. */
    public static final WarmOptions DEFAULT =
            new WarmOptions(4, PutOptions.NONE, state -> {}, Optional.empty());

    /**
     * Validates the options.
     *
     * @throws MpregRequestException if the parallelism is out of range
     */
    public WarmOptions {
        if (parallelism < 1 || parallelism > MAX_PARALLELISM) {
            throw MpregRequestException.field(
                    "parallelism",
                    "it must be from 1 to " + MAX_PARALLELISM + ", was " + parallelism);
        }
        Objects.requireNonNull(put, "put");
        Objects.requireNonNull(progress, "progress");
        Objects.requireNonNull(executor, "executor");
    }

    /**
     * Returns a copy with another limit of concurrent loads.
     *
     * @throws MpregRequestException if the limit is not from 1 to 1000
     */
    public WarmOptions parallelism(int loads) {
        return new WarmOptions(loads, put, progress, executor);
    }

    public WarmOptions put(PutOptions options) {
        return new WarmOptions(parallelism, options, progress, executor);
    }

    public WarmOptions onProgress(Consumer<WarmUp> listener) {
        return new WarmOptions(parallelism, put, listener, executor);
    }

    public WarmOptions executor(Executor threads) {
        return new WarmOptions(parallelism, put, progress, Optional.of(threads));
    }

    /** Returns a copy with this executor, unless one is already set. */
    public WarmOptions unlessGiven(Executor threads) {
        return executor.isPresent() ? this : executor(threads);
    }
}
