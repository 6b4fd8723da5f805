package io.mpreg.engine.session.queue;

import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.json.JsonWriter;

/**
 * The reply to a compact send.
 *
 * @param number the request id
 * @param withOffset whether the receipt has an offset that the client can read
 */
record SendReply(long number, SendReceipt receipt, boolean withOffset) implements Outgoing {

    private static final int SIZE = 40;

    @Override
    public int size() {
        return SIZE;
    }

    @Override
    public void write(JsonWriter out) {
        out.begin()
                .field("op", "ok")
                .field("id", Long.toString(number, Character.MAX_RADIX))
                .field("messageId", receipt.messageId().toString())
                .field("correlationId", receipt.correlationId())
                .field("duplicate", receipt.duplicate())
                .field("durability", receipt.durability().name())
                .field("parked", receipt.parked());
        if (withOffset) {
            out.field("offset", receipt.offset().orElseThrow());
        }
        out.end();
    }

    @Override
    public void write(BinaryWriter out) {
        QueueCodec.sent(out, number, receipt, withOffset);
    }
}
