package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.cluster.directory.OwnerCodec;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * A part of a queue on its way to another node.
 *
 * @param handOver true if the receiver is to create the queue, false if it has one of that name
 * @param first true for the first batch of an attempt, which may repeat the last one of an earlier
 *     attempt
 * @param retained true if the messages are retained ones of a stream that is merged
 * @param copied present in the batch that begins the hand-over of a stream
 */
record TransferBatch(
        StoredQueue definition,
        boolean handOver,
        boolean first,
        boolean last,
        List<Moved> messages,
        List<StoredMark> marks,
        boolean retained,
        Optional<TransferredLog> copied) {

    /**
     * A finished copy of a log, with the cursors of the stream's groups.
     *
     * @param copy its number
     * @param next the offset behind its last message
     */
    record TransferredLog(long copy, long next, List<byte[]> cursors) {}

    /** A message with the progress of its copies, by the sender's groups. */
    record Moved(StoredMessage message, StoredCopies copies) {}

    Set<Ulid> ids() {
        return messages.stream().map(one -> one.message.head().id()).collect(Collectors.toSet());
    }

    /** Encodes the batch with the sender's time, against which its times count. */
    byte[] toBytes(long millis) {
        return BinaryWriter.record(
                out -> {
                    out.number(millis).number(messages.size());
                    for (Moved one : messages) {
                        OwnerCodec.putMessage(out, one.message);
                        out.sized(RecordFormats.bytes(one.copies));
                    }
                    out.number(marks.size());
                    marks.forEach(mark -> out.sized(RecordFormats.bytes(mark)));
                    out.sized(RecordFormats.bytes(definition))
                            .flag(handOver)
                            .flag(first)
                            .flag(last)
                            .flag(retained)
                            .flag(copied.isPresent());
                    copied.ifPresent(
                            one ->
                                    out.fixed(one.copy)
                                            .number(one.next)
                                            .list(one.cursors, (state, to) -> to.sized(state)));
                });
    }

    static TransferBatch of(byte[] bytes, long millis) {
        BinaryReader in = BinaryReader.record(bytes);
        long ahead = in.number() - millis;
        List<LongFunction<Moved>> messages = in.list(TransferBatch::message);
        List<StoredMark> marks = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            StoredMark mark = RecordFormats.mark(in.sized());
            marks.add(
                    new StoredMark(
                            mark.queue(),
                            mark.key(),
                            mark.id(),
                            Deadlines.after(mark.until(), -ahead)));
        }
        StoredQueue definition = RecordFormats.queue(in.sized());
        boolean handOver = in.flag();
        boolean first = in.flag();
        boolean last = in.flag();
        boolean retained = in.flag();
        // Message times are normally converted from the sender's clock to this node's. The
        // exception is the log of a stream that moves here as a whole (a hand-over). Its messages
        // keep their times and offsets, so a position by time still finds the same one.
        long shift = handOver && retained ? 0 : ahead;
        return new TransferBatch(
                definition,
                handOver,
                first,
                last,
                messages.stream().map(one -> one.apply(shift)).toList(),
                marks,
                retained,
                in.flag()
                        ? Optional.of(
                                new TransferredLog(
                                        in.fixed(), in.number(), in.list(BinaryReader::sized)))
                        : Optional.empty());
    }

    private static LongFunction<Moved> message(BinaryReader in) {
        byte[] header = in.sized();
        byte[] payload = in.sized();
        StoredCopies copies = RecordFormats.copies(in.sized());
        return ahead -> new Moved(OwnerCodec.message(header, payload, ahead), copies);
    }
}
