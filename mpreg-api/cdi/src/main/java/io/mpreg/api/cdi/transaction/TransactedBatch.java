package io.mpreg.api.cdi.transaction;

import io.mpreg.api.queue.Delivery;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The deliveries of one call of a method that takes several. The method's own settlements are only
 * noted, so that each message can still run alone if the call fails.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class TransactedBatch {

    private final List<Delivery<Object>> deliveries;
    private final List<TransactedDelivery> noting;

    public TransactedBatch(List<Delivery<Object>> deliveries) {
        this.deliveries = deliveries;
        this.noting = deliveries.stream().map(TransactedDelivery::new).toList();
    }

    /** Returns the deliveries as the method gets them. */
    public List<? extends Delivery<Object>> deliveries() {
        return noting;
    }

    /** Accepts no further settlement, and returns whether the method has rejected no message. */
    boolean finish() {
        return noting.stream().filter(one -> one.finish().isPresent()).toList().isEmpty();
    }

    /** Carries out the method's rejections, and acknowledges the other messages. */
    public List<CompletionStage<Boolean>> settle() {
        return IntStream.range(0, noting.size())
                .mapToObj(i -> noting.get(i).reject().orElseGet(deliveries.get(i)::ack))
                .toList();
    }
}
