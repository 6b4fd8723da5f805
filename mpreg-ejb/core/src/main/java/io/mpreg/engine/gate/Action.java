package io.mpreg.engine.gate;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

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
    /** Reading a queue without consuming. */
    BROWSE,
    /** Changing anyone's queue, region, lock, counter or schedule. */
    ADMINISTER,
    /** Calling a function. */
    CALL,
    /** Providing a function. */
    REGISTER,
    /** Cancelling anyone's calls of a function. */
    CANCEL,
    /** Sending a signal, by its name, to anyone's workflow. */
    SIGNAL,
    /** Reading a region. */
    CACHE_READ,
    /** Writing or invalidating entries of a region. */
    CACHE_WRITE,
    /** Acquiring a lock. */
    LOCK,
    /** Reading a counter and adding to it. */
    COUNT,
    /** Creating, changing or running a schedule. */
    SCHEDULE,
    /** Inspecting the node, by operation name. */
    MONITOR,
    /** Operating connections, routes, replicas, federation, recovery and backups, by name. */
    TRANSPORT;

    /**
     * Returns the actions of the word {@code all}. They lack {@link #SIGNAL}, so that a rule from
     * before that action allows no more than it did.
     */
    public static List<Action> all() {
        return Stream.of(values()).filter(action -> action != SIGNAL).toList();
    }

    /** Returns the spelling in rules, errors and metrics. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
