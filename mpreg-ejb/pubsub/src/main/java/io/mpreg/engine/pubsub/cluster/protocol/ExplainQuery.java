package io.mpreg.engine.pubsub.cluster.protocol;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregSystem;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.topic.TopicName;

/** A request for a node's own receivers of a message. */
public record ExplainQuery(TopicName topic, MessageKind kind, Guarantee guarantee) {

    /**
     * An interest in the answer.
     *
     * @param text the reason why it gets the message, or why not
     */
    public record Line(
            boolean receives, MpregSystem system, String id, String pattern, String text) {}
}
