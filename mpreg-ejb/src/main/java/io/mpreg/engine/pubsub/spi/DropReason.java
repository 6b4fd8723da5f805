package io.mpreg.engine.pubsub.spi;

/** Why a message did not reach a subscriber. */
public enum DropReason {
    /** The buffer was full, and the oldest message in it went. */
    OLDEST("its listener is slower than the publishers"),
    /** The buffer was full, and the arriving message went. */
    NEWEST("its listener is slower than the publishers"),
    /** A later message with the same key took its place. */
    COALESCED("a later message with the same key took its place"),
    /** The publisher waited in vain for room. */
    BLOCKED("its listener is slower than the publishers"),
    /** The buffer was full, and the subscription ended for it. */
    DISCONNECTED("its listener is slower than the publishers"),
    /** The node was short of memory, and the subscription had much of it. */
    MEMORY("the node is short of memory, and much of it waits for its listener"),
    /** A group had nobody left to take it. */
    NO_MEMBER("the group has no member that takes it"),
    /** It waited longer than it was worth to be delivered. */
    EXPIRED("it waited longer than it was worth to be delivered");

    private final String text;

    DropReason(String text) {
        this.text = text;
    }

    /** The reason in words, for operators. */
    public String text() {
        return text;
    }

    /** Whether it tells of a subscriber that is slower than the publishers. */
    public boolean isSlowness() {
        return isLoss() && this != NO_MEMBER;
    }

    /** Whether the subscriber misses a message that it would have wanted. */
    public boolean isLoss() {
        return this != COALESCED && this != EXPIRED;
    }
}
