package io.mpreg.api.spi;

/**
 * A subscription whose close waits for its listener, and which can also end without that.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.6
 */
public interface Abandonable {
    /** Ends it at once. The message that its listener has goes to the next subscriber. */
    void abandon();
}
