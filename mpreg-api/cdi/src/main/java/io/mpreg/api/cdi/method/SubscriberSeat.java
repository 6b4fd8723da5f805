package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.topic.Subscription;
import io.mpreg.wire.topic.ListenerStop;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A shared subscriber's place at its name. Only the oldest subscriber gets messages, so one whose
 * database is away ends its subscription, and subscribes again when it is back.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SubscriberSeat {
    private final Standby standby;
    private final NodeTracker node;
    private volatile @Nullable TrackedRegistration<Subscription> subscription;
    private volatile boolean vacated;
    private volatile boolean calling;

    SubscriberSeat(Standby standby, NodeTracker node) {
        this.standby = standby;
        this.node = node;
    }

    /** Takes the subscription, and returns it. */
    TrackedRegistration<Subscription> of(TrackedRegistration<Subscription> tracked) {
        subscription = tracked;
        return tracked;
    }

    /**
     * Makes a call in the database.
     *
     * @throws ListenerStop if the next subscriber is to get the message
     */
    @Nullable Object call(Callable<?> call) throws Exception {
        if (standby.isDue() || vacated) {
            node.executeSoon(this::vacate);
            throw new ListenerStop();
        }
        calling = true;
        try {
            return call.call();
        } catch (Exception e) {
            throw vacated ? new ListenerStop() : e;
        } finally {
            calling = false;
        }
    }

    /** Ends the subscription until the database is back, and a running call has returned. */
    void vacate() {
        TrackedRegistration<Subscription> tracked = Objects.requireNonNull(subscription);
        vacated = true;
        tracked.suspend();
        standby.until(
                () -> !calling,
                () -> {
                    vacated = false;
                    tracked.resume();
                });
    }
}
