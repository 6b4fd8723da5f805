package io.mpreg.engine.queue.live;

import io.mpreg.engine.queue.spi.client.DeliveryIds;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeLease;
import io.mpreg.engine.queue.state.Lease;
import io.mpreg.engine.queue.state.StreamLeases;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A lease as the session of its consumer sees it. */
record LocalLease(LocalConsumer consumer, Lease lease) implements NodeLease {

    private static final int LONG_RANGE = 32;

    @Override
    public String idPrefix() {
        return DeliveryIds.localPrefix(consumer.live.number());
    }

    @Override
    public long firstNumber() {
        return lease.firstNumber();
    }

    @Override
    public BitSet places() {
        return lease.granted();
    }

    @Override
    public CompletionStage<BitSet> ack(BitSet places) {
        LiveQueue live = consumer.live;
        BitSet rest = (BitSet) places.clone();
        // The events of control topics are made from single deliveries.
        CompletableFuture<BitSet> together =
                live.shared().events.reportsSingly(live.topics())
                        ? CompletableFuture.completedFuture(new BitSet())
                        : acknowledgeOpen(rest);
        return consumer.forApplication(
                rest.isEmpty()
                        ? together
                        : together.thenCombine(acknowledgeSingly(rest), LocalLease::union));
    }

    /** Settles the messages that only the lease has, and removes their places from the set. */
    private CompletableFuture<BitSet> acknowledgeOpen(BitSet places) {
        LiveQueue live = consumer.live;
        long nanos = live.shared().platform.clock().nanos();
        Acknowledged done =
                live.call(
                        state -> {
                            StreamLeases leases = state.streamFeeds().leases();
                            return new Acknowledged(
                                    leases.acknowledge(lease, places, nanos),
                                    leases.hasBacklog(lease));
                        });
        BitSet settled = done.places;
        if (settled.isEmpty()) {
            return CompletableFuture.completedFuture(settled);
        }
        places.andNot(settled);
        WriteResult stored = new WriteResult();
        live.stream().orElseThrow().storeCursors(stored, done.hasBacklog && endsBlock(settled));
        live.rate().count(settled.cardinality());
        live.shared().events.acknowledged(consumer, lease, settled, nanos);
        return stored.thenApply(any -> settled);
    }

    private record Acknowledged(BitSet places, boolean hasBacklog) {}

    /*
     * A listener that waits for its confirmations stops within a block, or sends few at a time. One
     * that runs through a backlog does not, and a force for each of its blocks would slow it down.
     */
    private boolean endsBlock(BitSet settled) {
        return settled.cardinality() >= LONG_RANGE && settled.length() == lease.granted().length();
    }

    private CompletableFuture<BitSet> acknowledgeSingly(BitSet places) {
        List<LocalDelivery> singles = singles(places);
        BitSet done = new BitSet();
        CompletableFuture<?> stored = consumer.live.settlements().acknowledge(singles, done, 0);
        BitSet settled = new BitSet();
        done.stream().forEach(i -> settled.set((int) (singles.get(i).number() - firstNumber())));
        return stored.thenApply(any -> settled);
    }

    private static BitSet union(BitSet some, BitSet others) {
        some.or(others);
        return some;
    }

    @Override
    public Stream<NodeDelivery> expand(BitSet places) {
        return singles(places).stream().map(NodeDelivery.class::cast);
    }

    private List<LocalDelivery> singles(BitSet places) {
        List<LocalDelivery> singles = new ArrayList<>(places.cardinality());
        consumer.live.run(
                state -> {
                    StreamLeases leases = state.streamFeeds().leases();
                    for (int at = places.nextSetBit(0); at >= 0; at = places.nextSetBit(at + 1)) {
                        if (leases.expand(lease, at) instanceof LocalDelivery single) {
                            singles.add(single);
                        }
                    }
                });
        return singles;
    }
}
