package io.mpreg.engine.queue.spi;

import java.util.OptionalLong;

/**
 * The state of a subscription queue at its owner.
 *
 * @param messages those that wait or are in flight
 * @param guaranteed those of them that were confirmed to their publishers
 * @param idleMillis the time for which it has had no consumer at this owner; empty if it has one
 */
public record SubscriptionGauges(
        long messages, long guaranteed, long bytes, OptionalLong idleMillis) {

    /** Returns whether the messages take half the room of some limits, by number or size. */
    public boolean fillHalfOf(SubscriptionLimits limits) {
        return 2 * messages >= limits.messages() || 2 * bytes >= limits.bytes();
    }
}
