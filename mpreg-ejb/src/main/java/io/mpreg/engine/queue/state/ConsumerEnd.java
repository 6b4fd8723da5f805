package io.mpreg.engine.queue.state;

/** The ways in which a consumer goes. */
public enum ConsumerEnd {
    /** It was closed: what its listener has got stays with it until it is settled. */
    CLOSED(false, true),
    /** Its node stops: its listener may settle what it has got as long as the node waits for it. */
    STOPPED(true, true),
    /** Its client is gone, or another one took its place: it will settle nothing. */
    LOST(true, false),
    /** Its queue was deleted. */
    DELETED(false, false);

    /** Whether it may come back under its id, so that what is for it in particular waits. */
    final boolean mayReturn;

    /** Whether it can still settle what its listener has got. */
    final boolean settles;

    ConsumerEnd(boolean mayReturn, boolean settles) {
        this.mayReturn = mayReturn;
        this.settles = settles;
    }
}
