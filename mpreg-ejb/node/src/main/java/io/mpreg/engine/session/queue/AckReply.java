package io.mpreg.engine.session.queue;

import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.json.JsonWriter;

/**
 * The reply to a compact acknowledgement.
 *
 * @param number the request id
 * @param count the number of settled deliveries
 */
record AckReply(long number, long count) implements Outgoing {

    private static final int SIZE = 24;

    @Override
    public int size() {
        return SIZE;
    }

    @Override
    public void write(JsonWriter out) {
        out.begin()
                .field("op", "ok")
                .field("id", Long.toString(number, Character.MAX_RADIX))
                .field("acknowledged", count)
                .end();
    }

    @Override
    public void write(BinaryWriter out) {
        QueueCodec.acked(out, number, count);
    }
}
