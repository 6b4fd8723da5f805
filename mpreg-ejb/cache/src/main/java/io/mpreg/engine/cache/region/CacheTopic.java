package io.mpreg.engine.cache.region;

import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.TopicName;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A topic that a region publishes on often, with a cached check for receivers.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CacheTopic {

    private final TopicName topic;
    private volatile @Nullable BooleanSupplier audience;

    CacheTopic(TopicName topic) {
        this.topic = topic;
    }

    public TopicName topic() {
        return topic;
    }

    /** Returns whether the node's router has a receiver for the topic. */
    public boolean hasReceivers(Router router) {
        BooleanSupplier known = audience;
        if (known == null) {
            known = router.audience(topic, MessageKind.CACHE);
            audience = known;
        }
        return known.getAsBoolean();
    }
}
