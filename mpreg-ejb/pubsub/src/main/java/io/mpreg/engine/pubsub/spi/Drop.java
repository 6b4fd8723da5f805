package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.Ulid;

/**
 * A message that a subscriber did not get.
 *
 * @param messageId the message's id
 * @param topic the message's topic
 * @param subscription the subscription's id
 * @param reason the cause of the drop
 * @param millis the time of the drop, in milliseconds since 1970
 */
public record Drop(
        Ulid messageId, String topic, String subscription, DropReason reason, long millis) {}
