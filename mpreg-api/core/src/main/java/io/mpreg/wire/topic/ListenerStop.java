package io.mpreg.wire.topic;

/**
 * The signal with which the listener of a stopping application declines a message. A persistent
 * name keeps that message and the later ones for its next subscriber.
 */
public final class ListenerStop extends Exception {

    private static final long serialVersionUID = 1;

    public ListenerStop() {
        super("the application is stopping", null, false, false);
    }
}
