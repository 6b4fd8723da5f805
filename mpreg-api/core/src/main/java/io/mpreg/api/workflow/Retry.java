package io.mpreg.api.workflow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The rule by which a failed command is tried again.
 *
 * <pre>{@code
 * Retry.attempts(5).backoff(Duration.ofSeconds(2)).on(IOException.class)
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param attempts the number of tries, the first included: 1 to 10,000
 * @param backoff the pause after the first failure. It doubles with each further one, six times at
 *     most
 * @param on the failures that are tried again: types, with or without their package, or error codes
 *     such as {@code MPREG-1004}. A type includes its subtypes, and with a provider of edition 0.5
 *     the exceptions that it has caused. If empty, all but refusals for business reasons, denied
 *     calls and values that cannot be sent
 * @since 0.3
 */
public record Retry(int attempts, Duration backoff, List<String> on) {

    /** The first pause of a rule that names none. */
    public static final Duration DEFAULT_BACKOFF = Duration.ofMillis(100);

    public Retry {
        Objects.requireNonNull(backoff, "backoff");
        on = List.copyOf(on);
    }

    /** Creates a rule with this number of tries, the first included. */
    public static Retry attempts(int tries) {
        return new Retry(tries, DEFAULT_BACKOFF, List.of());
    }

    /** Returns a copy with another first pause. */
    public Retry backoff(Duration first) {
        return new Retry(attempts, first, on);
    }

    /** Returns a copy that is limited to its earlier types and this exception. */
    public Retry on(Class<? extends Throwable> type) {
        return on(type.getName());
    }

    /** Returns a copy that is limited to its earlier types and this type or error code. */
    public Retry on(String type) {
        List<String> more = new ArrayList<>(on);
        more.add(type);
        return new Retry(attempts, backoff, more);
    }
}
