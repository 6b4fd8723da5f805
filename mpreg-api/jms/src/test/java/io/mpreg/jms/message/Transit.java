package io.mpreg.jms.message;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.jms.destination.MpregQueue;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Instant;

/** A send and a receipt without a node. */
final class Transit {

    static final Ulid ID = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV");
    static final MpregQueue QUEUE = new MpregQueue("q");
    static final SendTerms TERMS = new SendTerms(ID, 1000, DeliveryMode.PERSISTENT, 4, 0, 0);

    private Transit() {}

    static QueueMessage send(Message message) throws JMSException {
        return OutgoingMessage.of(message, QUEUE, TERMS).toQueueMessage();
    }

    static Payload payload(Message message) throws JMSException {
        return (Payload) send(message).payload();
    }

    static MpregMessage receive(Payload payload, Headers headers, ObjectFilter filter) {
        Payload bytes = new Payload(payload.contentType(), payload.bytes());
        return new IncomingMessages(filter)
                .of(
                        new io.mpreg.api.Message<>(
                                ID, "t", bytes, bytes, headers, Instant.ofEpochMilli(7), false),
                        QUEUE);
    }

    static MpregMessage receive(Payload payload, Headers headers) {
        return receive(payload, headers, ObjectFilter.DEFAULT);
    }

    static MpregMessage receive(QueueMessage sent) {
        return receive((Payload) sent.payload(), sent.headers());
    }

    static <M extends Message> M pass(Message message, Class<M> type) throws JMSException {
        return type.cast(receive(send(message)));
    }
}
