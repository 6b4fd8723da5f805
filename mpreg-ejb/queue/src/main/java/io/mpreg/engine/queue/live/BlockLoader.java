package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.queue.spi.client.DeliveryIds;
import io.mpreg.engine.queue.spi.client.LeaseSink;
import io.mpreg.engine.queue.state.BlockHeads;
import io.mpreg.engine.queue.state.Lease;
import io.mpreg.engine.queue.state.StreamLeases;
import io.mpreg.engine.queue.stream.LiveStream;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.BlockWriter;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;

/**
 * Copies a consumer's next messages from its stream into a block, has them leased, and passes them
 * to the listener. Where that fails or does not pay, ordinary loads take its place for a while.
 *
 * <p><b>Threads.</b> Used by one consumer's task, without locks.
 */
final class BlockLoader {

    private static final Logger LOG = System.getLogger(BlockLoader.class.getName());

    /** The stored size of a block's messages. Their frame is smaller, and is not sent in parts. */
    private static final int BLOCK_BYTES = 192 << 10;

    /**
     * A larger payload goes singly, because a delivery can drop it while it waits for the client.
     */
    private static final int MAX_PAYLOAD = LocalDelivery.LONG - 1;

    /** More than the fields around the messages take. */
    private static final int HEAD_BYTES = 4 << 10;

    /** The ordinary loads after a block of which less than half was leased. */
    private static final int ORDINARY_LOADS = 16;

    private final LocalConsumer consumer;
    private final LiveQueue live;
    private final QueueContext shared;
    private final LeaseSink sink;
    private final int maxBytes;
    private int ordinaryLoads;

    BlockLoader(LocalConsumer consumer, LeaseSink sink) {
        this.consumer = consumer;
        this.live = consumer.live;
        this.shared = live.shared();
        this.sink = sink;
        this.maxBytes = Math.min(BLOCK_BYTES, sink.maxFrame() - HEAD_BYTES);
    }

    /** Delivers a block, and returns false if an ordinary load has to take its place. */
    boolean deliver(LiveStream stream) {
        if (ordinaryLoads > 0) {
            ordinaryLoads--;
            return false;
        }
        Optional<StreamLeases.Offer> offer =
                shared.events.reportsSingly(live.topics())
                        ? Optional.empty()
                        : live.call(s -> s.streamFeeds().leases().offer(consumer));
        if (offer.isEmpty()) {
            return false;
        }
        BlockWriter out = shared.blockWriters.take();
        try {
            return deliver(stream, offer.get(), out);
        } finally {
            shared.blockWriters.give(out);
        }
    }

    private boolean deliver(LiveStream stream, StreamLeases.Offer offer, BlockWriter out) {
        Reading read = new Reading(offer, out);
        Optional<Lease> lease;
        try {
            stream.watch();
            stream.store().scan(offer.load().from(), offer.load().count(), maxBytes, read);
        } catch (RuntimeException e) {
            // If the failure lasts, an ordinary load meets it too, and reports it.
            LOG.log(Logger.Level.DEBUG, "a block ends before an unreadable message", LogText.of(e));
        } finally {
            long nanos = shared.platform.clock().nanos();
            lease =
                    live.call(
                            s ->
                                    s.streamFeeds()
                                            .leases()
                                            .grant(offer, consumer, read.heads, nanos));
        }
        int leased = lease.map(one -> hand(one, out)).orElse(0);
        if (2 * leased < read.records) {
            ordinaryLoads = ORDINARY_LOADS;
        }
        return leased > 0;
    }

    /** Returns the number of messages that the listener has got. */
    private int hand(Lease lease, BlockWriter out) {
        LocalLease local = new LocalLease(consumer, lease);
        if (consumer.isGone() || !shared.store.mayDeliver()) {
            local.release();
            return 0;
        }
        BitSet places = lease.granted();
        try {
            shared.events.delivered(consumer, lease, places);
            sink.receiver().accept(local, out.endLease(lease.firstNumber(), places));
            return places.cardinality();
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.log(
                    Logger.Level.WARNING,
                    "consumer '" + LogText.of(consumer.id()) + "' could not take a block",
                    LogText.of(e));
            local.release();
            return 0;
        }
    }

    /** Takes the messages up to the first gap or large payload. */
    private final class Reading implements StreamStore.RecordSink {
        final BlockHeads heads;

        /** The messages that were read, also those behind the end of the block. */
        int records;

        private final BlockWriter out;
        private final long from;

        Reading(StreamLeases.Offer offer, BlockWriter out) {
            this.out = out;
            this.from = offer.load().from();
            this.heads = new BlockHeads(offer.load().count());
            out.beginLease(
                    new BlockCodec.Head(
                            consumer.id(),
                            live.name(),
                            DeliveryIds.localPrefix(live.number()),
                            from,
                            offer.epoch(),
                            offer.seenBelow()));
        }

        @Override
        public void record(
                long offset, StoredHead head, MessageContent envelope, ByteBuffer payload) {
            records++;
            int size = payload.remaining();
            if (offset == from + heads.count() && size <= MAX_PAYLOAD) {
                out.head(offset, head.id(), head.sentAt(), 0, head.terms().orderingKey());
                out.content(
                        envelope.topic(),
                        envelope.headers(),
                        envelope.payload().contentType(),
                        payload);
                heads.add(head, envelope, size);
            }
        }
    }
}
