package io.mpreg.bench.queue;

import io.mpreg.bench.report.Series;
import java.util.Map;

/**
 * One broker in a comparison.
 *
 * @param name the name in the results
 * @param way {@code in-vm} or {@code socket}
 * @param guarantee the durability that its confirmations promise
 * @param settings settings specific to this broker
 * @param stream the load generator
 * @param rates messages per second in each round
 */
record QueueSubject(
        String name,
        String way,
        String guarantee,
        Map<String, Object> settings,
        SendLoop stream,
        Series rates) {

    static final String IN_VM = "in-vm";
    static final String SOCKET = "socket";

    /** The way of {@link #SOCKET} with the default prefetch, beside the same peers. */
    static final String DEFAULTS = "defaults";

    /** The way of {@link #DEFAULTS} on two servers with a witness. */
    static final String PAIR = "pair";

    /** The way of {@link #SOCKET} with workers that poll over HTTP. */
    static final String HTTP = "http";

    static final String MPREG = "mpreg";

    boolean isMpreg() {
        return name.equals(MPREG);
    }
}
