package io.mpreg.bench.queue;

import io.mpreg.bench.report.Series;

/**
 * One broker in a comparison.
 *
 * @param name the name in the results
 * @param way {@code in-vm} or {@code socket}
 * @param guarantee the durability that its confirmations promise
 * @param stream the load generator
 * @param rates messages per second in each round
 */
record QueueSubject(String name, String way, String guarantee, SendLoop stream, Series rates) {

    static final String IN_VM = "in-vm";
    static final String SOCKET = "socket";
    static final String MPREG = "mpreg";

    boolean isMpreg() {
        return name.equals(MPREG);
    }
}
