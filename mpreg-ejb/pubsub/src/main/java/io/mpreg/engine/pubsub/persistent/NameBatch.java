package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.Guarantee;
import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.deliver.ExchangeContext;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.wire.topic.Rejection;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one call of a persistent name's listener, and those that it must not get.
 *
 * <p><b>Threads.</b> Confined to the delivering thread.
 */
final class NameBatch {

    private static final long MAX_BYTES = 1 << 20;

    final ListenerAdapter to;

    private final ExchangeContext shared;
    private final SubscriptionTerms terms;
    private final DeliveryBatch messages = new DeliveryBatch();
    private final List<NameWindow.Item> items = new ArrayList<>();
    private final List<NodeDelivery> done = new ArrayList<>();
    private final List<UnifiedMessage> expired = new ArrayList<>(0);
    private int delivered;

    /** The rejection of the last delivered message, which has ended the batch. */
    private @Nullable Rejection rejection;

    NameBatch(ExchangeContext shared, ListenerAdapter to, SubscriptionTerms terms) {
        this.shared = shared;
        this.to = to;
        this.terms = terms;
    }

    /**
     * Takes up to a number of messages, and gives them their marks. Needs the lock of the window.
     */
    void fill(NameWindow window, long max) {
        long now = shared.platform.clock().millis();
        long bytes = 0;
        NameWindow.Item next;
        while (items.size() < max && bytes < MAX_BYTES && (next = window.poll()) != null) {
            UnifiedMessage message = next.message();
            if (message.deadline() <= now) {
                expired.add(message);
                done.add(next.delivery());
            } else if (next.repeated() || !terms.covers(message) || to.hides(message)) {
                // The queue has collected it under other terms.
                done.add(next.delivery());
            } else {
                add(window, next);
                bytes += message.payload().size();
            }
        }
    }

    /* A mark comes before the call, which its acknowledgement may overtake. */
    private void add(NameWindow window, NameWindow.Item item) {
        long mark = MessageBatch.NO_MARK;
        if (to.acknowledges() && item.message().guarantee() != Guarantee.FIRE_AND_FORGET) {
            mark = shared.marks.incrementAndGet();
            window.mark(mark, item);
        }
        messages.add(to.view(item.message()), item.replayed(), mark);
        items.add(item);
    }

    int count() {
        return items.size();
    }

    /**
     * Calls the listener while it is the current one. Messages with marks always go, or they would
     * return twice.
     *
     * @param keeps gets each message that the listener cannot decode, with the error, and says
     *     whether the name keeps it
     */
    void deliver(
            DeliveryRecorder deliveries,
            BooleanSupplier current,
            BiPredicate<NameWindow.Item, String> keeps) {
        BitSet kept = new BitSet(0);
        deliveries.begin(count());
        delivered =
                to.deliver(
                        messages,
                        deliveries,
                        () -> to.acknowledges() || (rejection == null && current.getAsBoolean()),
                        (error, index) -> kept.set(index, keeps.test(items.get(index), error)),
                        (failure, index) -> kept.set(index, rejects(items.get(index), failure)));
        deliveries.end();
        for (int i = 0; i < delivered; i++) {
            if (messages.mark(i) == MessageBatch.NO_MARK && !kept.get(i)) {
                done.add(items.get(i).delivery());
            }
        }
    }

    private boolean rejects(NameWindow.Item item, Throwable failure) {
        if (to.retries() && item.message().guarantee() != Guarantee.FIRE_AND_FORGET) {
            rejection = to.rejection(failure);
        }
        return rejection != null;
    }

    /**
     * Rejects the message for which the listener has failed. Its queue takes the later ones back.
     */
    void rejectFailed() {
        if (rejection != null) {
            var unused =
                    items.get(delivered - 1)
                            .delivery()
                            .reject(rejection.refusal(), rejection.exception());
        }
    }

    /** Returns the deliveries that need no more than their acknowledgement. */
    List<NodeDelivery> done() {
        return done;
    }

    List<NameWindow.Item> undelivered() {
        return items.subList(delivered, items.size());
    }

    void reportExpired(NameReceiver by) {
        expired.forEach(message -> by.dropped(message, DropReason.EXPIRED));
    }
}
