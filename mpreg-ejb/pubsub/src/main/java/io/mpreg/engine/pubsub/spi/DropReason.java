package io.mpreg.engine.pubsub.spi;

/** The reason why a message did not reach a subscriber. */
public enum DropReason {
    /** The buffer was full, and this was its oldest message. */
    OLDEST("its listener is slower than the publishers"),
    /** The buffer was full when this message arrived. */
    NEWEST("its listener is slower than the publishers"),
    /** A later message with the same key replaced it. */
    COALESCED("a later message with the same key replaced it"),
    /** The publisher's wait for room timed out. */
    BLOCKED("its listener is slower than the publishers"),
    /** The buffer was full, which ended the subscription. */
    DISCONNECTED("its listener is slower than the publishers"),
    /** The node was short of memory, and the subscription used a large share. */
    MEMORY("the node is short of memory, and this subscription uses a large share"),
    /** The group had no member left to take it. */
    NO_MEMBER("the group has no member that takes it"),
    /** Its time to live ran out. */
    EXPIRED("its time to live ran out");

    private final String text;

    DropReason(String text) {
        this.text = text;
    }

    /** Returns the reason as text for operators. */
    public String text() {
        return text;
    }

    /** Returns whether the reason indicates a slow consumer. */
    public boolean isSlowness() {
        return isLoss() && this != NO_MEMBER;
    }

    /** Returns whether the subscriber misses a message that it would have wanted. */
    public boolean isLoss() {
        return this != COALESCED && this != EXPIRED;
    }
}
