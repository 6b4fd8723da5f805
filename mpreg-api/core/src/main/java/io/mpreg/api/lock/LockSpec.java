package io.mpreg.api.lock;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.NameGrammar;
import java.time.Duration;
import java.util.Objects;

/**
 * A request for a lock.
 *
 * @param name 1 to 200 letters, digits and any of {@code . _ - : / @ % + =}; other characters are
 *     percent-encoded
 * @param ttl the time for which the lock outlasts its last renewal: 100 ms to 24 hours. A longer
 *     one survives longer pauses and elections, and blocks others for longer after a crash
 * @param waitFor the time to wait while another holds the lock
 * @since 0.3
 */
public record LockSpec(String name, Duration ttl, Duration waitFor) {

    private static final Duration DEFAULT_TTL = Duration.ofSeconds(10);
    private static final Duration MIN_TTL = Duration.ofMillis(100);
    private static final Duration MAX_TTL = Duration.ofHours(24);

    /**
     * Checks the request.
     *
     * @throws MpregRequestException naming the wrong field
     */
    public LockSpec {
        name = NameGrammar.escape(Objects.requireNonNull(name, "name"));
        NameGrammar.checkName("lock", name);
        if (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(MAX_TTL) > 0) {
            throw MpregRequestException.field("ttlMs", "it must be from 100 ms to 24 hours");
        }
        if (waitFor.isNegative()) {
            throw MpregRequestException.field("waitMs", "it must not be negative");
        }
    }

    /** Returns the request that does not wait, with a time to live of 10 s. */
    public static LockSpec of(String name) {
        return new LockSpec(name, DEFAULT_TTL, Duration.ZERO);
    }

    /** Returns a copy with another time to live. */
    public LockSpec ttl(Duration other) {
        return new LockSpec(name, other, waitFor);
    }

    /** Returns a copy with another wait. */
    public LockSpec waitFor(Duration other) {
        return new LockSpec(name, ttl, other);
    }
}
