package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.spi.TakeSource;

/**
 * The takes of a pull consumer on this node, wherever its queue is. A round never breaks off: it
 * ends with a delivery, with the owner's answer that there is none, or with a failure.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface NodeTakes extends TakeSource {

    /** Returns the consumer that takes. */
    NodeConsumer consumer();
}
