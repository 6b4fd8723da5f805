package io.mpreg.api.spi;

/**
 * The message that tells the consumer of a bound temporary queue that publications may have passed
 * it by.
 *
 * @since 0.4
 */
public final class GapNotice {
    /** The consumer group that asks for these messages. */
    public static final String GROUP = "jms-subscriber";

    /** Their topic, on which no client can send. */
    public static final String TOPIC = "mpreg.gap";

    private GapNotice() {}
}
