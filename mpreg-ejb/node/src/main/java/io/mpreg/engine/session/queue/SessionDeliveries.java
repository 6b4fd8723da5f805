package io.mpreg.engine.session.queue;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.queue.spi.client.DeliveryIds;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.wire.bin.BlockCodec;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of a session that its client has yet to answer, by their ids. An answer may name
 * any of them singly or in a range, whether it has come alone or in a block.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SessionDeliveries {

    /** The feeds of the single deliveries. */
    final Map<String, ConsumerFeed> singles = new ConcurrentHashMap<>();

    final LeaseIndex leases = new LeaseIndex();

    /** Returns a delivery; null if there is none of that id. */
    @Nullable NodeDelivery find(String id) {
        SentLease lease = leaseOf(id);
        if (lease != null) {
            return lease.find(placeOf(id, lease));
        }
        ConsumerFeed feed = singles.get(id);
        return feed == null ? null : feed.find(id);
    }

    /** Works like {@link #find}, and forgets the delivery. */
    @Nullable NodeDelivery take(String id) {
        SentLease lease = leaseOf(id);
        if (lease != null) {
            return lease.take(placeOf(id, lease));
        }
        ConsumerFeed feed = singles.remove(id);
        return feed == null ? null : feed.take(id);
    }

    private @Nullable SentLease leaseOf(String id) {
        return leases.isEmpty()
                ? null
                : leases.find(DeliveryIds.localPrefix(id), DeliveryIds.number(id));
    }

    private static int placeOf(String id, SentLease lease) {
        return (int) (DeliveryIds.number(id) - lease.firstNumber);
    }

    /** Acknowledges deliveries, and returns the places of those that this has settled. */
    CompletionStage<BitSet> ack(List<String> ids) {
        List<NodeDelivery> found = new ArrayList<>(ids.size());
        int[] places = new int[ids.size()];
        for (int place = 0; place < places.length; place++) {
            NodeDelivery delivery = take(ids.get(place));
            if (delivery != null) {
                places[found.size()] = place;
                found.add(delivery);
            }
        }
        return NodeDelivery.ackAll(found).thenApply(done -> moved(done, i -> places[i]));
    }

    /** Works like {@link #ack(List)} for the ids of a range. */
    CompletionStage<BitSet> ack(BlockCodec.Range range) {
        List<CompletableFuture<BitSet>> parts = new ArrayList<>(2);
        int place = 0;
        while (place < range.count()) {
            int start = place;
            SentLease lease = leaseAt(range, start);
            CompletionStage<BitSet> part;
            if (lease != null) {
                int from = (int) (range.firstNumber() + start - lease.firstNumber);
                int to = Math.min(lease.length, from + range.count() - start);
                part = lease.ack(from, to).thenApply(done -> moved(done, i -> start + i - from));
                place += to - from;
            } else {
                List<String> ids = new ArrayList<>();
                do {
                    ids.add(range.id(place++));
                } while (place < range.count() && leaseAt(range, place) == null);
                part = ack(ids).thenApply(done -> moved(done, i -> start + i));
            }
            parts.add(part.toCompletableFuture());
        }
        return Futures.allOf(parts)
                .thenApply(
                        all -> {
                            BitSet settled = new BitSet(range.count());
                            parts.forEach(part -> settled.or(part.join()));
                            return settled;
                        });
    }

    private @Nullable SentLease leaseAt(BlockCodec.Range range, int place) {
        return leases.find(range.idPrefix(), range.firstNumber() + place);
    }

    private static BitSet moved(BitSet places, IntUnaryOperator to) {
        BitSet moved = new BitSet();
        for (int at = places.nextSetBit(0); at >= 0; at = places.nextSetBit(at + 1)) {
            moved.set(to.applyAsInt(at));
        }
        return moved;
    }
}
