package io.mpreg.api.workflow;

import io.mpreg.api.MpregRequestException;
import java.util.Optional;

/**
 * The queue or topic that gets the result of a submitted request, once. The payload is the result
 * as JSON, which a listener can take as an {@code RpcResult}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param queue the queue; empty for a topic
 * @param topic the topic; empty for a queue
 * @since 0.3
 */
public record EndTarget(Optional<String> queue, Optional<String> topic) {

    /** The header with the id of the request. */
    public static final String REQUEST = "mpreg.request";

    /** The header with the name of the request's final {@link WorkflowState}. */
    public static final String STATE = "mpreg.state";

    /**
     * Creates a target.
     *
     * @throws MpregRequestException unless exactly one of the two is given
     */
    public EndTarget {
        if (queue.isPresent() == topic.isPresent()) {
            throw MpregRequestException.field("onEnd", "it must name either a queue or a topic");
        }
    }

    /** Returns the target that is this queue. */
    public static EndTarget queue(String name) {
        return new EndTarget(Optional.of(name), Optional.empty());
    }

    /** Returns the target that is this topic. */
    public static EndTarget topic(String name) {
        return new EndTarget(Optional.empty(), Optional.of(name));
    }
}
