package io.mpreg.engine.queue.state;

import java.util.OptionalLong;

/**
 * The use of a consumer group at its queue's owner.
 *
 * @param idleMillis the time for which it has had no consumer; empty if it has one
 * @param visited whether a consumer has attached since the last reading
 * @param missed the messages that it has missed as an orphan since the last reading
 */
public record GroupAttendance(String name, OptionalLong idleMillis, boolean visited, long missed) {}
