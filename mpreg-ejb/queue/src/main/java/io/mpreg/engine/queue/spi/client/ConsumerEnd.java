package io.mpreg.engine.queue.spi.client;

/** The ways in which a consumer ends. */
public enum ConsumerEnd {
    /** The consumer was closed. Its listener keeps its deliveries until they are settled. */
    CLOSED(false, true),
    /** The node is stopping. The listener may settle its deliveries while the node waits. */
    STOPPED(true, true),
    /**
     * The client is gone or the consumer was replaced. Its unsettled deliveries return at once,
     * even if it was closed before.
     */
    LOST(true, false),
    /** Like {@link #LOST}, but without a word, so the message at hand may have been the cause. */
    CRASHED(true, false),
    /** The queue was deleted. */
    DELETED(false, false);

    /** True if messages addressed to the consumer wait for it to come back. */
    public final boolean mayReturn;

    /** True if the listener can still settle its deliveries. */
    public final boolean settles;

    ConsumerEnd(boolean mayReturn, boolean settles) {
        this.mayReturn = mayReturn;
        this.settles = settles;
    }
}
