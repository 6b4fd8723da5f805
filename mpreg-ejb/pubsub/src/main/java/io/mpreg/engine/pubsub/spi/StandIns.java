package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The listeners that store guaranteed publications for groups which have no member in the cluster
 * now.
 */
@FunctionalInterface
public interface StandIns {
    /**
     * Returns those for a topic by the names of their groups, whether these have members or not. It
     * must not block.
     */
    Map<String, Function<UnifiedMessage, CompletionStage<?>>> of(TopicName topic);
}
