package io.mpreg.engine.session.queue;

import io.mpreg.engine.transport.Outgoing;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.json.JsonWriter;
import java.util.BitSet;

/**
 * The reply to a batch of compact acknowledgements.
 *
 * @param number the request id
 * @param count the size of the batch
 * @param failed the indexes of acknowledgements that settled nothing
 */
record BatchAckReply(long number, int count, BitSet failed) implements Outgoing {

    private static final int SIZE = 24;

    @Override
    public int size() {
        return SIZE + 2 * failed.cardinality();
    }

    @Override
    public void write(JsonWriter out) {
        out.begin()
                .field("op", "ok")
                .field("id", Long.toString(number, Character.MAX_RADIX))
                .field("acknowledged", count - failed.cardinality())
                .end();
    }

    @Override
    public void write(BinaryWriter out) {
        QueueCodec.allAcked(out, number, failed);
    }
}
