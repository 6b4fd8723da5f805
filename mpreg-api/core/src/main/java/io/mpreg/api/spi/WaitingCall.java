package io.mpreg.api.spi;

/**
 * The context of a call whose function may wait before its body begins.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.5
 */
public interface WaitingCall {

    /**
     * Begins the timeout anew, if the call is a step or comes from the queue of a function by
     * topic.
     */
    void renew();

    /**
     * Ends the call now as a full provider does, so that another one gets it. The function's own
     * end is then ignored.
     *
     * @since 0.6
     */
    default void refuse(String reason) {}
}
