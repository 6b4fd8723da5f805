package io.mpreg.engine.queue;

import io.mpreg.engine.monitor.Activity;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalDelivery;
import io.mpreg.engine.queue.state.DeliveryState;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.time.Clock;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The deliveries at work, as the monitor lists them. */
final class ActiveDeliveries {

    private ActiveDeliveries() {}

    /** Reports the deliveries that consumers have and have not settled. */
    static void report(Collection<LiveQueue> queues, Consumer<Activity> sink) {
        for (LiveQueue queue : queues) {
            Clock clock = queue.shared().platform.clock();
            for (DeliveryState state : queue.call(QueueState::handedOver)) {
                if (state instanceof LocalDelivery delivery) {
                    sink.accept(
                            new Activity(
                                    delivery.messageId(),
                                    delivery.headers()
                                            .correlationId()
                                            .orElseGet(delivery.messageId()::toString),
                                    "delivery",
                                    queue.name(),
                                    clock.millis()
                                            - TimeUnit.NANOSECONDS.toMillis(
                                                    clock.nanos() - delivery.handedAt()),
                                    ""));
                }
            }
        }
    }
}
