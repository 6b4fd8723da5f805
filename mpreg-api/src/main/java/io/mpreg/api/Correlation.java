package io.mpreg.api;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The correlation id under which the calling thread works. MPREG sets it while it runs a listener,
 * a consumer or a function, and everything that is sent on that thread without a correlation id of
 * its own carries it, so that one timeline shows what one action caused.
 *
 * <p>Another thread does not have it by itself. Hand it over:
 *
 * <pre>{@code
 * String id = Correlation.current().orElseThrow();
 * executor.execute(() -> Correlation.run(id, () -> mpreg.topics().publish("orders.checked", order)));
 * }</pre>
 *
 * <p><b>Threads.</b> Each thread has its own.
 *
 * @since 0.1
 */
public final class Correlation {

    /* Holds one element, so that setting it costs no look-up in the thread's table. */
    private static final ThreadLocal<@Nullable Object[]> CURRENT =
            ThreadLocal.withInitial(() -> new Object[1]);

    /** How many characters a correlation id may have. */
    private static final int MAX_LENGTH = 256;

    private Correlation() {}

    /* Null for one that no node takes, which a message of an earlier version may have. */
    private static @Nullable String text(@Nullable Object id) {
        String text = id == null ? "" : id.toString();
        return text.isBlank() || text.length() > MAX_LENGTH ? null : text;
    }

    /** The correlation id under which the calling thread works, if there is one. */
    public static Optional<String> current() {
        return Optional.ofNullable(text(CURRENT.get()[0]));
    }

    /** Runs an action under a correlation id. */
    public static void run(String correlationId, Runnable action) {
        Object before = enter(Objects.requireNonNull(correlationId, "correlationId"));
        try {
            action.run();
        } finally {
            leave(before);
        }
    }

    /** Runs an action under a correlation id, and returns its result. */
    public static <T> T call(String correlationId, Supplier<T> action) {
        Object before = enter(Objects.requireNonNull(correlationId, "correlationId"));
        try {
            return action.get();
        } finally {
            leave(before);
        }
    }

    /**
     * Puts the calling thread under a correlation id; for those who run listeners and functions,
     * many a second.
     *
     * @param correlationId its {@code toString} is the id, made only when somebody asks; null for
     *     none
     * @return what {@link #leave} takes
     */
    public static @Nullable Object enter(@Nullable Object correlationId) {
        @Nullable Object[] current = CURRENT.get();
        Object before = current[0];
        current[0] = correlationId;
        return before;
    }

    /** Ends what {@link #enter} began. */
    public static void leave(@Nullable Object before) {
        CURRENT.get()[0] = before;
    }

    /** Headers with the current correlation id, unless they have one or there is none. */
    public static Headers onto(Headers headers) {
        Object id = CURRENT.get()[0];
        if (id == null || headers.values().containsKey(Headers.CORRELATION_ID)) {
            return headers;
        }
        String text = text(id);
        return text == null ? headers : headers.with(Headers.CORRELATION_ID, text);
    }
}
