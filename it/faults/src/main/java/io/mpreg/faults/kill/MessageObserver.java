package io.mpreg.faults.kill;

/**
 * An observer of numbered messages.
 *
 * <p><b>Threads.</b> Called by any number of threads.
 */
interface MessageObserver {

    /** The last recovered message has been delivered. */
    void recovered();

    /** A message of an earlier run was delivered. */
    void found(int number);

    /** A message is about to be sent. */
    void sending(int number);

    /** The node has confirmed a message. */
    void confirmed(int number);

    /** A message is about to be acknowledged. */
    void acknowledging(int number);

    /** The node has confirmed an acknowledgement. */
    void acknowledged(int number);
}
