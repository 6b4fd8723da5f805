package io.mpreg.engine.pubsub.spi;

import io.mpreg.api.topic.Subscription;
import io.mpreg.engine.route.UnifiedMessage;

/**
 * A subscription as the node itself has it.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface LocalSubscription extends Subscription {

    /** Whether its patterns and its filter match a message. */
    boolean covers(UnifiedMessage message);
}
