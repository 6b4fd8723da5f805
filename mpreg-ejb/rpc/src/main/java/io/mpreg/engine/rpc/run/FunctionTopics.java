package io.mpreg.engine.rpc.run;

import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicTemplate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The topics on which the ends of one function's calls are published, with a cheap check for
 * receivers.
 */
final class FunctionTopics {

    private record Outlet(TopicName topic, BooleanSupplier audience) {}

    private final @Nullable Outlet completed;
    private final @Nullable Outlet failed;

    FunctionTopics(Router router, String function) {
        completed = outlet(router, Taxonomy.RPC_FUNCTION_COMPLETED, function);
        failed = outlet(router, Taxonomy.RPC_FUNCTION_FAILED, function);
    }

    private static @Nullable Outlet outlet(
            Router router, TopicTemplate.One template, String function) {
        return template.topicIfValid(function)
                .map(topic -> new Outlet(topic, router.audience(topic, MessageKind.CONTROL)))
                .orElse(null);
    }

    /**
     * Returns the topic for an end; null if it has no receivers, or the name is too long for it.
     */
    @Nullable TopicName wanted(boolean succeeded) {
        Outlet outlet = succeeded ? completed : failed;
        return outlet != null && outlet.audience.getAsBoolean() ? outlet.topic : null;
    }
}
