package io.mpreg.wire.queue;

/**
 * The message that tells the consumer of a bound temporary queue that publications may have passed
 * it by.
 */
public final class GapNotice {
    /** The consumer group that asks for these messages. */
    public static final String GROUP = "jms-subscriber";

    /** Their topic, on which no client can send. */
    public static final String TOPIC = "mpreg.gap";

    private GapNotice() {}
}
