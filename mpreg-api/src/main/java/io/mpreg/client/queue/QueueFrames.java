package io.mpreg.client.queue;

import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.QueueForm;

/** Decodes a delivery in JSON. */
public final class QueueFrames {

    private QueueFrames() {}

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
