package io.mpreg.jms.adapter;

/**
 * The configuration of a {@link jakarta.jms.QueueConnectionFactory}. A server tells the kinds of
 * factories apart by their classes.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.3
 */
public final class MpregManagedQueueConnectionFactory extends MpregManagedConnectionFactory {

    private static final long serialVersionUID = 1L;

    /** Creates one without properties. */
    public MpregManagedQueueConnectionFactory() {}
}
