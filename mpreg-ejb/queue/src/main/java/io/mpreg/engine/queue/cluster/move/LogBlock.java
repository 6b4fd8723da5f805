package io.mpreg.engine.queue.cluster.move;

import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordFormats;

/**
 * A part of a stream's log on its way to the node that is to take the stream over.
 *
 * @param copy the random number of the copy that the block belongs to
 * @param begins true for the first block of that copy
 * @param logBytes the size of the whole log
 * @param first the sender's first offset
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record LogBlock(
        StoredQueue definition,
        long copy,
        boolean begins,
        long logBytes,
        long first,
        byte[] records) {

    static final BodyCodec<LogBlock> CODEC =
            BodyCodec.binary(
                    (block, out) ->
                            out.sized(RecordFormats.bytes(block.definition))
                                    .fixed(block.copy)
                                    .flag(block.begins)
                                    .number(block.logBytes)
                                    .number(block.first)
                                    .sized(block.records),
                    in ->
                            new LogBlock(
                                    RecordFormats.queue(in.sized()),
                                    in.fixed(),
                                    in.flag(),
                                    in.number(),
                                    in.number(),
                                    in.sized()));
}
