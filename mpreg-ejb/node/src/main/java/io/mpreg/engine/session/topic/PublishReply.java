package io.mpreg.engine.session.topic;

import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.json.JsonWriter;

/**
 * The reply to compact publications with consecutive request ids and message ids.
 *
 * @param number the first request id
 * @param receipt the first receipt
 * @param count the number of publications
 */
record PublishReply(long number, PublishReceipt receipt, int count) implements Outgoing {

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
                .field("matched", receipt.matched());
        if (receipt.isKept()) {
            out.field("queues", receipt.queues()).field("durables", receipt.durables());
        }
        out.end();
    }

    @Override
    public void write(BinaryWriter out) {
        if (count == 1) {
            PublishCodec.published(out, number, receipt);
        } else {
            PublishCodec.published(out, number, receipt, count);
        }
    }
}
