package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.queue.definition.QueueHome;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.form.Nothing;
import java.util.List;

/**
 * A step in the relocation of a queue to the store that is to be its home. The batch is that of a
 * hand-over, and its sender keeps all.
 *
 * @param offset of the first batch, the bytes of the stream's log; of a retained batch, that of its
 *     first message; of the last batch, the stream's first
 * @param updates the changes of messages that were copied before
 */
record RelocationStep(
        long attempt, QueueHome home, long offset, List<Update> updates, TransferBatch batch) {

    static final MemberQuestion<byte[], Nothing> QUESTION =
            MemberQuestion.of(FrameType.QUEUE_COPY, BodyCodec.BYTES, BodyCodec.NOTHING)
                    .within(QueueArrivals.PATIENCE);

    /**
     * The present state of a copied message.
     *
     * @param index the number of messages that were copied before it
     * @param groups those that still have a copy; 0 if the message is gone
     */
    record Update(int index, long groups, StoredCopies copies) {}

    byte[] toBytes(long millis) {
        return BinaryWriter.record(
                out -> {
                    out.fixed(attempt).flag(home.replicated()).text(home.id()).number(offset);
                    out.list(
                            updates,
                            (one, to) ->
                                    to.number(one.index)
                                            .fixed(one.groups)
                                            .sized(RecordFormats.bytes(one.copies)));
                    out.sized(batch.toBytes(millis));
                });
    }

    static RelocationStep of(byte[] bytes, long millis) {
        BinaryReader in = BinaryReader.record(bytes);
        return new RelocationStep(
                in.fixed(),
                new QueueHome(in.flag(), in.text()),
                in.number(),
                in.list(
                        one ->
                                new Update(
                                        (int) one.number(),
                                        one.fixed(),
                                        RecordFormats.copies(one.sized()))),
                TransferBatch.of(in.sized(), millis));
    }
}
