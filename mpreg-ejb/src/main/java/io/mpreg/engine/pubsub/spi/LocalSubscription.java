package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.route.UnifiedMessage;

/**
 * A subscription as seen from inside the node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface LocalSubscription extends Subscription {

    /** Returns whether its patterns and its filter match a message. */
    boolean covers(UnifiedMessage message);
}
