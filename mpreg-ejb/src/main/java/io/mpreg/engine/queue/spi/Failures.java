package io.mpreg.engine.queue.spi;

/**
 * The failed deliveries of a copy.
 *
 * @param count their number
 * @param retryAge the age of the message, in milliseconds, at which the pause after the last one
 *     ends; 0 for no pause. An age needs no conversion between the clocks of two nodes.
 */
public record Failures(int count, long retryAge) {
    /** The failures of a copy that has not failed. */
    public static final Failures NONE = new Failures(0, 0);
}
