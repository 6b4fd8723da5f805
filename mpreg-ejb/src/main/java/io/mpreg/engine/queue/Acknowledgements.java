package io.mpreg.engine.queue;

import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.queue.cluster.consume.ForwardedDelivery;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.LocalDelivery;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Acknowledges a batch of this node's deliveries. Consecutive deliveries of one queue share one
 * step under its lock and one confirmation.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class Acknowledgements {

    private Acknowledgements() {}

    /**
     * Acknowledges deliveries that consumers of this node have received.
     *
     * @return the indexes of the deliveries that this call settled, once all are durable; fails if
     *     one cannot be stored
     */
    public static CompletionStage<BitSet> of(List<? extends Delivery<?>> deliveries) {
        for (int i = 0; i < deliveries.size(); i++) {
            if (deliveries.get(i) instanceof ForwardedDelivery) {
                return singly(deliveries);
            }
        }
        BitSet all = new BitSet(deliveries.size());
        List<CompletableFuture<Boolean>> under = new ArrayList<>(1);
        LocalConsumer last = null;
        for (int from = 0; from < deliveries.size(); ) {
            LocalConsumer consumer = local(deliveries.get(from)).consumer();
            int to = from + 1;
            while (to < deliveries.size()
                    && local(deliveries.get(to)).consumer().live == consumer.live) {
                to++;
            }
            List<LocalDelivery> run = new ArrayList<>(to - from);
            deliveries.subList(from, to).forEach(one -> run.add(local(one)));
            under.add(consumer.live.settlements().acknowledge(run, all, from));
            last = consumer;
            from = to;
        }
        if (last == null) {
            return CompletableFuture.completedFuture(all);
        }
        CompletableFuture<?> done =
                under.size() == 1
                        ? under.get(0)
                        : CompletableFuture.allOf(under.toArray(CompletableFuture<?>[]::new));
        return last.forApplication(done.thenApply(ignored -> all));
    }

    /* Acknowledgements for another node gather on their way. */
    private static CompletionStage<BitSet> singly(List<? extends Delivery<?>> deliveries) {
        List<CompletableFuture<Boolean>> acks =
                deliveries.stream().map(one -> one.ack().toCompletableFuture()).toList();
        return CompletableFuture.allOf(acks.toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        all -> {
                            BitSet settled = new BitSet(acks.size());
                            for (int i = 0; i < acks.size(); i++) {
                                settled.set(i, acks.get(i).join());
                            }
                            return settled;
                        });
    }

    private static LocalDelivery local(Delivery<?> delivery) {
        if (delivery instanceof LocalDelivery known) {
            return known;
        }
        throw new IllegalArgumentException(
                "delivery " + delivery.id() + " belongs to a remote client, not to this node");
    }
}
