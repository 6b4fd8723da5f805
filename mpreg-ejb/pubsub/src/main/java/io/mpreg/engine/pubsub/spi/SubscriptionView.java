package io.mpreg.engine.pubsub.spi;

/**
 * A subscription as operators see it.
 *
 * @param attached false for a durable name whose subscriber is away
 * @param pending the messages that the listener has not finished
 */
public record SubscriptionView(
        String id,
        SubscriptionTerms terms,
        boolean attached,
        boolean persistent,
        String application,
        String address,
        String user,
        int pending,
        long pendingBytes) {}
