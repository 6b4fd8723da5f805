package io.mpreg.api.cdi.method;

import io.mpreg.api.Correlation;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.client.DeliveryLeases;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The listener of a consumer method: leases each delivery and finds a thread for it.
 *
 * <p>A listener gets one delivery at a time, so concurrency needs more threads. Over a connection
 * even single calls leave the listener's thread, because a delivery that waited behind one would
 * time out unseen.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ConsumerDispatch implements DeliveryListener<Object> {
    private final int concurrency;
    private final NodeTracker node;
    private final DeliveryLeases leases;
    private final FailedDeliveries failed;
    private final BiConsumer<Delivery<Object>, Runnable> method;

    // Guarded by this. The prefetch bounds the calls whose leases have not ended.
    private final ArrayDeque<Call> waiting = new ArrayDeque<>();
    private boolean busy;

    private record Call(
            Delivery<Object> delivery, DeliveryLeases.Lease lease, @Nullable Object correlation) {}

    /**
     * Creates a listener.
     *
     * @param method calls the method, and runs its second argument when the call has ended
     */
    ConsumerDispatch(
            int concurrency,
            NodeTracker node,
            DeliveryLeases leases,
            FailedDeliveries failed,
            BiConsumer<Delivery<Object>, Runnable> method) {
        this.concurrency = concurrency;
        this.node = node;
        this.leases = leases;
        this.failed = failed;
        this.method = method;
    }

    @Override
    public void onDelivery(Delivery<Object> delivery) {
        // Reads the id without converting it to text.
        Object correlation = Correlation.capture();
        Call call = new Call(delivery, leases.open(delivery), correlation);
        if (concurrency > 1) {
            if (!node.execute(() -> run(call))) {
                refuse(call);
            }
        } else if (node.isDirect()) {
            run(call);
        } else if (isFirst(call)) {
            start(call);
        }
    }

    private synchronized boolean isFirst(Call call) {
        if (busy) {
            waiting.removeIf(earlier -> earlier.lease.hasEnded());
            waiting.addLast(call);
            return false;
        }
        busy = true;
        return true;
    }

    private synchronized @Nullable Call next() {
        busy = !waiting.isEmpty();
        return waiting.pollFirst();
    }

    private void start(@Nullable Call first) {
        for (Call call = first; call != null; call = next()) {
            Call current = call;
            if (node.execute(
                    () -> {
                        try {
                            run(current);
                        } finally {
                            start(next());
                        }
                    })) {
                return;
            }
            refuse(call);
        }
    }

    private void run(Call call) {
        if (call.lease.start()) {
            Object before = Correlation.enter(call.correlation);
            try {
                method.accept(call.delivery, call.lease::end);
            } finally {
                Correlation.leave(before);
            }
        }
    }

    private void refuse(Call call) {
        call.lease.end();
        failed.postpone(call.delivery, "the application has no thread for it");
    }
}
