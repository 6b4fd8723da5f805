package io.mpreg.client.queue;

import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.QueueForm;
import java.time.Instant;

/** Decodes the JSON replies and pushes of queues. */
public final class QueueFrames {

    private QueueFrames() {}

    static WaitingMessage waiting(Fields message) {
        return new WaitingMessage(
                message.ulid("messageId"),
                message.optionalText("topic"),
                message.payload("payload"),
                message.headers(),
                message.integer("priority"),
                message.integer("attempts"),
                message.instant("timestamp", Instant.EPOCH));
    }

    static DeadLetter dead(String queue, Fields letter) {
        return new DeadLetter(
                letter.ulid("messageId"),
                letter.text("queue", queue),
                letter.optionalText("topic"),
                letter.payload("payload"),
                letter.headers(),
                letter.text("reason", ""),
                letter.integer("attempts"),
                letter.text("lastError", ""),
                letter.instant("sentAt", Instant.EPOCH),
                letter.instant("diedAt", Instant.EPOCH));
    }

    public static QueueForm.Pushed delivery(Fields push) {
        return new QueueForm.Pushed(
                push.text("consumer"),
                push.text("queue"),
                push.text("delivery"),
                push.ulid("messageId"),
                push.optionalText("topic"),
                push.payload("payload"),
                push.headers(),
                push.integer("attempt"),
                push.instant("timestamp"));
    }
}
