package io.mpreg.engine.gate;

import java.util.Locale;

/** The kinds of operations that rules allow or deny. */
public enum Action {
    /** Publishing on a topic. */
    PUBLISH,
    /** Receiving the messages of topics, by any means. */
    SUBSCRIBE,
    /** Sending to a queue, by its name or by a topic. */
    SEND,
    /** Consuming from a queue. */
    CONSUME,
    /** Reading the messages of a queue without consuming them. */
    BROWSE,
    /** Changing or deleting a queue or region, whoever owns it. */
    ADMINISTER,
    /** Calling a function. */
    CALL,
    /** Providing a function. */
    REGISTER,
    /** Cancelling calls of a function, whoever made them. */
    CANCEL,
    /** Reading a region. */
    CACHE_READ,
    /** Writing or invalidating entries of a region. */
    CACHE_WRITE,
    /** Acquiring a lock. */
    LOCK,
    /** Raising a counter. */
    COUNT,
    /** Creating, changing or running a schedule. */
    SCHEDULE,
    /** Inspecting the node; the name is that of the protocol operation. */
    MONITOR,
    /** Changing connections and routes; the name is that of the protocol operation. */
    TRANSPORT;

    /** Returns the spelling in rules, errors and metrics. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
