package io.mpreg.engine.queue.spi.client;

import java.util.Optional;

/**
 * The answer to the question why a queue delivers nothing, or no more than it does.
 *
 * @param stands false if the queue works as it is meant to, or goes on by itself
 * @param text one sentence
 * @param group the consumer group concerned, unless that is the default group
 * @param message the message concerned
 */
public record Standstill(
        Reason reason,
        boolean stands,
        String text,
        Optional<String> group,
        Optional<CopyView> message) {

    /** The reasons. Of several groups, the one with the first reason is reported. */
    public enum Reason {
        NO_OWNER,
        PAUSED,
        MOVE_INTERRUPTED,
        ROLL_CALL,
        NO_CONSUMER,
        KEY_FAILING,
        HELD,
        NO_THREAD,
        UNREADABLE,
        SELECTORS,
        SINGLE_ACTIVE,
        CONSUMERS_FULL,
        NO_TAKE,
        MAX_IN_FLIGHT,
        STREAM_WINDOW,
        KEY_IN_FLIGHT,
        ADDRESSEES,
        RATE,
        FLOWING,
        IN_FLIGHT,
        DELAYED,
        EMPTY
    }
}
