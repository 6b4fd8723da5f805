package io.mpreg.client.topic;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.topic.MessageListener;
import java.lang.reflect.Type;

/**
 * A subscription's listener and its payload type.
 *
 * @param codec converts in the listener's class loader
 */
record TopicListener<T>(ValueCodec codec, Type type, MessageListener<T> listener) {

    @SuppressWarnings("unchecked") // the body is the payload itself, and so the message is the same
    Message<T> decode(Message<Payload> message) {
        T body = codec.decode(message.payload(), type);
        return body == message.body() ? (Message<T>) message : message.withBody(body);
    }
}
