package io.mpreg.api.spi;

import io.mpreg.api.MpregException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * The failed stage of a request that was refused at once. Refusals dominate under overload, so
 * {@link #whenComplete} returns this stage and allocates no further stage or exception. Many
 * requests may share an instance, so its outcome cannot be replaced.
 *
 * <pre>{@code
 * return room.isLeft() ? store(message) : new RefusedStage<>(MpregLimitException.refusal(why, limit, ms));
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @param <T> the result type of the request
 * @since 0.1
 */
public final class RefusedStage<T> extends CompletableFuture<T> {

    private static final String FINAL = "the outcome of a refused request cannot be replaced";

    private final MpregException refusal;

    /**
     * Creates a failed stage.
     *
     * @param refusal the failure; if it is frequent, preferably one without a stack trace from
     *     {@code MpregLimitException.refusal}
     */
    public RefusedStage(MpregException refusal) {
        this.refusal = refusal;
        completeExceptionally(refusal);
    }

    /** Runs the action at once, on the calling thread. */
    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        try {
            action.accept(null, refusal);
        } catch (RuntimeException e) {
            // A failed stage keeps its failure even if an observer throws.
            System.getLogger(RefusedStage.class.getName())
                    .log(System.Logger.Level.DEBUG, "an observer of a refusal failed", e);
        }
        return this;
    }

    /** Returns the failure. */
    public MpregException refusal() {
        return refusal;
    }

    /** Not supported. */
    @Override
    public void obtrudeValue(T value) {
        throw new UnsupportedOperationException(FINAL);
    }

    /** Not supported. */
    @Override
    public void obtrudeException(Throwable failure) {
        throw new UnsupportedOperationException(FINAL);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CompletableFuture<>();
    }
}
