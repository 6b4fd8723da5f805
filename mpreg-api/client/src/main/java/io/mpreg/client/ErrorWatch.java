package io.mpreg.client;

import io.mpreg.api.MpregException;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The first error that an adapter reports on one thread, for a caller from which a container hides
 * it. The filter for HTTP sessions watches the JCache provider so, because Open Liberty only logs a
 * write that has failed.
 *
 * <p><b>Threads.</b> Confined to the thread that begins it.
 *
 * @since 0.3
 */
@ApiStatus.Internal
public final class ErrorWatch implements AutoCloseable {
    private static final ThreadLocal<ErrorWatch> CURRENT = new ThreadLocal<>();

    private @Nullable MpregException first;

    private ErrorWatch() {}

    /** Watches the present thread until the result is closed. Watches do not nest. */
    public static ErrorWatch begin() {
        ErrorWatch watch = new ErrorWatch();
        CURRENT.set(watch);
        return watch;
    }

    /** Notes an error that an adapter is about to throw, if the present thread is watched. */
    public static void report(MpregException error) {
        ErrorWatch watch = CURRENT.get();
        if (watch != null && watch.first == null) {
            watch.first = error;
        }
    }

    /** Returns the first error since the beginning. */
    public Optional<MpregException> first() {
        return Optional.ofNullable(first);
    }

    @Override
    public void close() {
        CURRENT.remove();
    }
}
