package io.mpreg.engine.cache.region;

import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.TopicName;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A topic on which something is told again and again, as long as somebody listens.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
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

    /**
     * Whether anybody would receive a message on it.
     *
     * @param router the node's
     */
    public boolean hasReceivers(Router router) {
        BooleanSupplier known = audience;
        if (known == null) {
            known = router.audience(topic, MessageKind.CACHE);
            audience = known;
        }
        return known.getAsBoolean();
    }
}
