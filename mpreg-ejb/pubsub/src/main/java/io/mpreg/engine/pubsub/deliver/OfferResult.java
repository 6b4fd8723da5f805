package io.mpreg.engine.pubsub.deliver;

/** The result of offering a message to a subscriber or group. */
public enum OfferResult {
    /** The message was accepted, or handled by the slow-consumer policy. */
    TAKEN,
    /** The buffer was full, and the policy was not applied. */
    FULL,
    /** The subscription has ended. */
    ENDED,
    /** No member matches the message. */
    NOBODY
}
