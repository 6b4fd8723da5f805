package io.mpreg.engine.queue.live;

import io.mpreg.concurrent.Gatherer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Applies all confirmations of one force together: each queue takes its lock once, and threads are
 * woken at the end. A consumer woken for the first message would find little work and compete for
 * the lock.
 *
 * <p><b>Threads.</b> Thread-safe; each thread has its own batch.
 */
public final class ConfirmedBatches {

    private final Gatherer<Batch> gatherer = new Gatherer<>(Batch::new, Batch::wake);

    /**
     * Runs the store's callbacks. All their effects have taken place when the outermost call
     * returns.
     */
    public void during(Runnable callbacks) {
        if (gatherer.current() != null) {
            callbacks.run();
            return;
        }
        // Call accept(), which adds the confirmed messages to their queues, while the gatherer
        // still collects wake-ups. The consumers of those messages are then also woken together at
        // the end.
        gatherer.during(
                () -> {
                    try {
                        callbacks.run();
                    } finally {
                        Objects.requireNonNull(gatherer.current()).accept();
                    }
                });
    }

    /** Passes a stored message to its queue, with this thread's batch if it has one. */
    void add(LiveQueue queue, PendingSend send) {
        Batch batch = gatherer.current();
        if (batch == null || batch.accepting) {
            queue.accept(List.of(send));
        } else {
            batch.of(queue).add(send);
        }
    }

    /** Runs a wake-up, at the end of this thread's batch if it has one. */
    public void wake(Runnable wake) {
        Batch batch = gatherer.current();
        if (batch == null) {
            wake.run();
        } else {
            batch.wakes.add(wake);
        }
    }

    private record QueueSends(LiveQueue queue, List<PendingSend> sends) {}

    private static final class Batch {
        private final List<QueueSends> queues = new ArrayList<>(2);
        private final List<Runnable> wakes = new ArrayList<>(4);
        private boolean accepting;

        List<PendingSend> of(LiveQueue queue) {
            for (int i = queues.size() - 1; i >= 0; i--) {
                if (queues.get(i).queue == queue) {
                    return queues.get(i).sends;
                }
            }
            QueueSends added = new QueueSends(queue, new ArrayList<>());
            queues.add(added);
            return added.sends;
        }

        void accept() {
            accepting = true;
            each(queues, one -> one.queue.accept(one.sends));
        }

        void wake() {
            each(wakes, Runnable::run);
        }

        /* A failure of one element must not stop the others. */
        private static <T> void each(List<T> all, Consumer<T> action) {
            RuntimeException failure = null;
            for (int i = 0; i < all.size(); i++) {
                try {
                    action.accept(all.get(i));
                } catch (RuntimeException e) {
                    if (failure == null) {
                        failure = e;
                    } else {
                        failure.addSuppressed(e);
                    }
                }
            }
            if (failure != null) {
                throw failure;
            }
        }
    }
}
