package io.mpreg.api.monitor;

import java.time.Instant;

/**
 * A finished request of a connection.
 *
 * @param op the operation of the protocol
 * @param startedAt its arrival
 * @param durationMs the time until its reply
 * @param outcome {@value #OK}, or the code of its error
 * @since 0.2
 */
public record RecentRequest(String op, Instant startedAt, double durationMs, String outcome) {

    /** The outcome of a successful request. */
    public static final String OK = "ok";
}
