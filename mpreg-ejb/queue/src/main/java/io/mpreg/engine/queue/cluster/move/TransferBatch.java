package io.mpreg.engine.queue.cluster.move;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.cluster.protocol.OwnerCodec;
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
        Optional<Copied> copied) {

    /**
     * A finished {@link LogCopy}, with the cursors of the stream's groups.
     *
     * @param copy its number
     * @param next the offset behind its last message
     */
    record Copied(long copy, long next, List<byte[]> cursors) {}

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
        List<Moved> messages = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            messages.add(
                    new Moved(OwnerCodec.message(in, ahead), RecordFormats.copies(in.sized())));
        }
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
        return new TransferBatch(
                RecordFormats.queue(in.sized()),
                in.flag(),
                in.flag(),
                in.flag(),
                messages,
                marks,
                in.flag(),
                in.flag()
                        ? Optional.of(
                                new Copied(in.fixed(), in.number(), in.list(BinaryReader::sized)))
                        : Optional.empty());
    }
}
