package io.mpreg.engine.queue.spi.subscription;

import java.util.OptionalLong;

/**
 * The state of a subscription queue at its owner.
 *
 * @param messages those that wait or are in flight
 * @param idleMillis the time for which it has had no consumer at this owner; empty if it has one
 */
public record SubscriptionGauges(long messages, long bytes, OptionalLong idleMillis) {}
