package io.mpreg.client.topic;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.SubscriptionSpec;
import java.lang.reflect.Type;

/**
 * A subscription's listener and its payload type.
 *
 * @param codec converts in the listener's class loader
 */
record TopicListener<T>(ValueCodec codec, Type type, MessageListener<T> listener) {

    /** Returns whether its failure for a guaranteed message of a subscription is a rejection. */
    boolean retries(SubscriptionSpec spec) {
        return spec.persistent() && codec.edition().has(EditionOption.LONG_RETRIES);
    }

    /** Returns whether such a message leaves the name before that is full. */
    boolean setsAside(SubscriptionSpec spec) {
        return retries(spec) && codec.edition().has(EditionOption.SET_ASIDE);
    }

    @SuppressWarnings({
        "unchecked",
        "ReferenceEquality"
    }) // the body is the payload itself, and so the message is the same
    Message<T> decode(Message<Payload> message) {
        T body = codec.decode(message.payload(), type);
        return body == message.body() ? (Message<T>) message : message.withBody(body);
    }
}
