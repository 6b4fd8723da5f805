package io.mpreg.engine.cluster.spi;

/** A frame in a {@code MemberOutbox} that is encoded when its turn comes. */
public interface OutboxFrame {

    /** Hands the frame to the lane of its outbox. The call is repeated while the lane is full. */
    @CheckReturnValue
    SendResult send(Member to);

    /**
     * Returns the bytes to book while the frame waits. A frame of 0 bytes is never dropped, so its
     * user must bound their number.
     */
    default int bytes() {
        return 0;
    }

    /** Returns false if the frame is no longer to be sent. */
    default boolean isWanted() {
        return true;
    }

    /**
     * Handles the end of the wait, unless the frame was withdrawn.
     *
     * @param sent false if the frame was dropped or not wanted, or the member has left
     */
    default void left(boolean sent) {}
}
