package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.cluster.directory.OwnerCodec;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DedupeKey;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.transaction.DeliveryStamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Consecutive sends of one node to one queue. An owner takes the batches of an epoch without a gap
 * or not at all, which keeps their order.
 *
 * @param sequence the position in the epoch, from 0
 * @param parked true for parked messages, of which none may overtake a refused one
 * @param ofSource true if its source repeats it, through any node. It then belongs to no epoch, and
 *     the queue refuses it if its stamps are superseded
 */
record SendBatch(
        String queue,
        long epoch,
        long sequence,
        boolean parked,
        boolean ofSource,
        List<Item> items) {
    static final int MAX_ITEMS = 256;

    /**
     * The size at which a batch ends. Its buffer then need not grow to 512 KiB, from which G1
     * starts a marking cycle for an array in a small heap.
     */
    static final int FULL_BYTES = 224 << 10;

    SendBatch(String queue, long epoch, long sequence, boolean parked, List<Item> items) {
        this(queue, epoch, sequence, parked, false, items);
    }

    /** Returns a batch of stamped sends, of which none may overtake a refused one. */
    static SendBatch ofSource(String queue, List<Item> items) {
        return new SendBatch(queue, 0, 0, true, true, items);
    }

    /**
     * A send.
     *
     * @param repeat true if an earlier attempt may have stored it
     * @param firstSender the node that has made that attempt, if it may be another one. Without
     *     {@code repeat}, the replicas look for such an attempt only once the queue has room
     * @param forced true if even a full queue takes it: it is an admitted copy of a fan-out, or it
     *     is confirmed and its node leaves
     * @param stamp the key by which its queue recognises it
     */
    record Item(
            QueueSend send,
            boolean repeat,
            Optional<String> firstSender,
            boolean forced,
            Optional<DedupeKey.Stamped> stamp) {
        private static final int OWN_LIFE = 1;
        private static final int RESENT = 2;
        private static final int REPEAT = 4;
        private static final int REDRIVE_KEY = 8;
        private static final int ADDITIONAL = 16;
        private static final int REPEAT_AFTER = 32;
        private static final int FIRST_SENDER = 64;
        private static final int FORCED = 128;

        Item(QueueSend send, boolean repeat) {
            this(send, repeat, Optional.empty(), false);
        }

        Item(QueueSend send, boolean repeat, Optional<String> firstSender, boolean forced) {
            this(send, repeat, firstSender, forced, Optional.empty());
        }

        Item repeated() {
            return new Item(send, true, firstSender, forced, stamp);
        }

        /** Writes the stamp, which follows all fields that a release before 0.6 reads. */
        void writeStamp(BinaryWriter out) {
            out.flag(stamp.isPresent());
            stamp.ifPresent(key -> key.stamp().write(out.ulid(key.send())));
        }

        /** Returns this item with the stamp that follows, if any does. */
        Item readStamp(BinaryReader in) {
            if (!in.hasMoreFields() || !in.flag()) {
                return this;
            }
            Ulid id = in.ulid();
            DedupeKey.Stamped key = new DedupeKey.Stamped(DeliveryStamp.read(in), id);
            return new Item(send, repeat, firstSender, forced, Optional.of(key));
        }

        /*
         * Sends that wait on disk for an unreachable queue (parked sends) are stored in this
         * encoding too. After any change, read() must still accept the old format.
         */
        void write(BinaryWriter out) {
            out.octet(
                            (send.ownLife() ? OWN_LIFE : 0)
                                    | (send.resent() ? RESENT : 0)
                                    | (repeat ? REPEAT : 0)
                                    | (forced ? FORCED : 0)
                                    | (firstSender.isPresent() ? FIRST_SENDER : 0)
                                    | (send.repeatAfterMs() > 0 ? REPEAT_AFTER : 0)
                                    | (send.additional() ? ADDITIONAL : 0)
                                    | (send.redriveKey().isEmpty() ? 0 : REDRIVE_KEY))
                    .text(send.deadReason());
            if (!send.redriveKey().isEmpty()) {
                out.text(send.redriveKey());
            }
            if (send.repeatAfterMs() > 0) {
                out.number(send.repeatAfterMs());
            }
            firstSender.ifPresent(out::text);
            OwnerCodec.putMessage(
                    out,
                    new StoredMessage(
                            new StoredHead(0, send.id(), 0, send.terms(), 0), send.content()));
        }

        static Item read(BinaryReader in, long ahead) {
            int flags = in.octet();
            String deadReason = in.text();
            String redriveKey = (flags & REDRIVE_KEY) == 0 ? "" : in.text();
            long repeatAfterMs = (flags & REPEAT_AFTER) == 0 ? 0 : in.number();
            Optional<String> firstSender =
                    (flags & FIRST_SENDER) == 0 ? Optional.empty() : Optional.of(in.text());
            StoredMessage message = OwnerCodec.message(in, ahead);
            return new Item(
                    new QueueSend(
                            message.head().id(),
                            message.content(),
                            message.head().terms(),
                            (flags & OWN_LIFE) != 0,
                            (flags & RESENT) != 0,
                            deadReason,
                            redriveKey,
                            repeatAfterMs,
                            (flags & ADDITIONAL) != 0),
                    (flags & REPEAT) != 0,
                    firstSender,
                    (flags & FORCED) != 0);
        }
    }

    /** Encodes the batch with the sender's time, against which its delays and lifetimes count. */
    byte[] toBytes(long millis) {
        return BinaryWriter.record(
                out -> {
                    out.number(millis).number(items.size());
                    items.forEach(item -> item.write(out));
                    out.text(queue).number(epoch).number(sequence).flag(parked);
                    if (items.stream().anyMatch(item -> item.stamp.isPresent())) {
                        out.flag(ofSource);
                        items.forEach(item -> item.writeStamp(out));
                    }
                });
    }

    static SendBatch of(byte[] bytes, long millis) {
        BinaryReader in = BinaryReader.record(bytes);
        long ahead = in.number() - millis;
        List<Item> items = new ArrayList<>();
        for (long i = in.number(); i > 0; i--) {
            items.add(Item.read(in, ahead));
        }
        String queue = in.text();
        long epoch = in.number();
        long sequence = in.number();
        boolean parked = in.flag();
        boolean ofSource = in.hasMoreFields() && in.flag();
        items.replaceAll(item -> item.readStamp(in));
        return new SendBatch(queue, epoch, sequence, parked, ofSource, items);
    }

    /** Returns the same outcome for each send. */
    List<SendOutcome> all(SendOutcome outcome) {
        return Collections.nCopies(items.size(), outcome);
    }
}
