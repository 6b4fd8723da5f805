package io.mpreg.engine.session.queue;

import static io.mpreg.engine.gate.Action.SEND;
import static io.mpreg.engine.session.core.Threading.READER;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.queue.MessageForms;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations that send to queues. They are a hot path, and so read their requests by hand. */
public final class SendOperations {

    private SendOperations() {}

    public static void operations(OperationRows<SessionCore> rows) {
        rows.addByHand("queue.send", SEND, READER, SendOperations::send);
        rows.addByHand("queue.sendVia", SEND, READER, SendOperations::sendVia);
    }

    private static QueueClient of(SessionCore session) {
        return session.client().queues();
    }

    /** Reads the message of a request. */
    public static QueueMessage message(Fields fields) {
        return new QueueMessage(
                fields.payload("payload"),
                fields.optionalText("topic"),
                fields.correlatedHeaders(),
                fields.optionalUlid("messageId"),
                fields.choice("guarantee", Guarantee.class, Guarantee.AT_LEAST_ONCE),
                fields.integer("priority", 0, Integer.MIN_VALUE),
                fields.millis("delayMs"),
                fields.optionalMillis("ttlMs"),
                fields.optionalText("dedupeId"),
                fields.optionalText("orderingKey"),
                fields.integer("requiredAcks", 1, 1),
                fields.optionalInstant("deliverAt"),
                Optional.empty(),
                fields.has("guarantee"),
                fields.flag("park", false));
    }

    private static void send(SessionCore session, Fields fields, PendingReply answer) {
        String queue = fields.text("queue");
        QueueMessage message = session.principalHeader().stamp(message(fields));
        if (fields.flag("strict", false)) {
            session.client().queues().refuseIfNeverDue(queue, message);
        }
        answer.okWhenDone(
                of(session).sendAsync(queue, message),
                receipt -> reply(session.client(), queue, receipt));
    }

    /** Returns the fields of the reply to {@code queue.send}. */
    public static @Nullable Object[] reply(
            SessionClient client, String queue, SendReceipt receipt) {
        @Nullable Object[] fields = {
            "messageId",
            receipt.messageId(),
            "correlationId",
            receipt.correlationId(),
            "duplicate",
            receipt.duplicate(),
            "durability",
            receipt.durability(),
            "parked",
            receipt.parked()
        };
        if (receipt.offset().isPresent()) {
            fields = Arrays.copyOf(fields, fields.length + 2);
            fields[fields.length - 2] = "offset";
            fields[fields.length - 1] = receipt.offset().getAsLong();
        }
        return PendingReply.marked(client.isProvisionalQueue(queue), fields);
    }

    /** Handles a compact send. */
    public static void send(SessionCore session, long number, QueueCodec.Addressed addressed) {
        long started = session.host().platform().clock().nanos();
        session.runInOrder(
                () ->
                        of(session)
                                .sendAsync(
                                        addressed.queue(),
                                        session.principalHeader().stamp(addressed.message()))
                                .whenComplete(
                                        (receipt, failure) -> {
                                            if (failure != null) {
                                                session.refuse(
                                                        number, "queue.send", started, failure);
                                            } else {
                                                session.requests()
                                                        .completed("queue.send", 1, started);
                                                session.send(
                                                        compactReply(session, number, receipt),
                                                        true);
                                            }
                                        }),
                refusal -> session.refuse(number, "queue.send", started, refusal));
    }

    private static SendReply compactReply(SessionCore session, long number, SendReceipt receipt) {
        return new SendReply(
                number, receipt, receipt.offset().isPresent() && session.supports(Feature.STREAMS));
    }

    private static void sendVia(SessionCore session, Fields fields, PendingReply answer) {
        answer.okWhenDone(
                of(session)
                        .sendViaAsync(
                                fields.text("topic"),
                                session.principalHeader().stamp(message(fields)),
                                fields.choice(
                                        "strategy",
                                        SendStrategy.class,
                                        session.client().sendStrategy())),
                receipt -> WireValues.fields(MessageForms.ROUTED.json(receipt)));
    }
}
