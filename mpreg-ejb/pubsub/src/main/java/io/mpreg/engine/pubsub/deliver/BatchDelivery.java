package io.mpreg.engine.pubsub.deliver;

import io.mpreg.engine.pubsub.buffer.DeliveryBatch;
import io.mpreg.engine.pubsub.buffer.PendingMessages;
import io.mpreg.engine.pubsub.event.DeliveryRecorder;
import io.mpreg.engine.pubsub.event.PendingDrops;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.TrafficClass;
import io.mpreg.engine.route.UnifiedMessage;
import org.jspecify.annotations.Nullable;

/**
 * The way of a batch from the buffer to the listener. Expired and forbidden messages leave the
 * batch, and the delivery is measured and recorded.
 *
 * <p><b>Threads.</b> Confined to the active run of the {@link DeliveryLoop}.
 */
final class BatchDelivery {

    /** One message in 64 is measured. */
    private static final int SAMPLE_MASK = 63;

    private final ExchangeContext shared;
    private final SubscriberLifecycle lifecycle;
    private final SubscriberLock lock;
    private final PendingMessages pending;
    private final PendingDrops.Source dropping;

    // Kept between deliveries on the publisher's thread, which must not allocate.
    private @Nullable DeliveryBatch inlineBatch;
    private @Nullable DeliveryRecorder inlineRecorder;

    BatchDelivery(
            ExchangeContext shared,
            SubscriberLifecycle lifecycle,
            SubscriberLock lock,
            PendingMessages pending,
            PendingDrops.Source dropping) {
        this.shared = shared;
        this.lifecycle = lifecycle;
        this.lock = lock;
        this.pending = pending;
        this.dropping = dropping;
    }

    /** Returns the batch for deliveries on the publisher's thread. */
    DeliveryBatch inlineBatch() {
        if (inlineBatch == null) {
            inlineBatch = new DeliveryBatch();
        }
        return inlineBatch;
    }

    DeliveryRecorder inlineRecorder() {
        if (inlineRecorder == null) {
            inlineRecorder = new DeliveryRecorder(shared.events);
        }
        return inlineRecorder;
    }

    /** Calls the listener, without the lock, and notes in the batch how many messages it took. */
    void deliver(ListenerAdapter to, DeliveryBatch batch, DeliveryRecorder deliveries) {
        if (batch.hasDeadlines()) {
            expire(batch);
        }

        boolean restricted = lifecycle.terms().patterns().seesControl() && to.isRestricted();
        if (restricted) {
            batch.replaceAll(message -> to.hides(message) ? null : message);
        }

        measure(batch);
        deliveries.begin(batch.count());
        if (restricted) {
            batch.redact(to::view);
        }
        int done = to.deliver(batch, deliveries, () -> lifecycle.isFor(to));
        batch.unredact();
        deliveries.end();
        batch.delivered(done);
    }

    private void expire(DeliveryBatch batch) {
        PendingDrops drops;
        boolean report;
        synchronized (lock) {
            drops = dropping.drops();
            report = pending.expire(batch, shared.platform.clock().millis(), drops);
        }
        if (report) {
            shared.sequencer.defer(drops);
        }
    }

    /** Reports the latency of sampled messages to the router. */
    private void measure(DeliveryBatch batch) {
        if (batch.count() == 0 || batch.isReplayed(0)) {
            return;
        }
        UnifiedMessage first = batch.get(0);
        if ((first.id().low() & SAMPLE_MASK) == 0) {
            shared.router.measured(
                    TrafficClass.of(InterestKind.SUBSCRIPTION, first.topic()),
                    (double) Math.max(0, shared.platform.clock().millis() - first.timestamp()));
        }
    }
}
