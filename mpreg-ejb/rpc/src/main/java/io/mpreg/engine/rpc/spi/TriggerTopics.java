package io.mpreg.engine.rpc.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import java.util.Optional;
import java.util.function.Function;

/**
 * The topics whose publications call functions.
 *
 * @param clients creates a pub/sub client for a context
 * @param queues returns the queue of a function; empty on a node without pub/sub
 * @param enabled whether publications call functions; if not, route explanations give the reason
 * @param maxHops the number of calls after which a circle is stopped
 */
public record TriggerTopics(
        Function<ClientContext, TopicClient> clients,
        Function<String, Optional<FunctionQueue>> queues,
        boolean enabled,
        int maxHops) {

    /** The topics of a node without pub/sub, which refuse every use. */
    public static final TriggerTopics NONE =
            new TriggerTopics(
                    context -> {
                        throw MpregException.of(
                                ErrorCode.UNAVAILABLE,
                                "this node has no topics that could call functions");
                    },
                    function -> Optional.empty(),
                    true,
                    0);
}
