package io.mpreg.client.queue;

import io.mpreg.api.Correlation;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.QueueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Batches the acknowledgements that a consumer's listener makes while more deliveries wait for it.
 * A batch is sent when no delivery waits, when it is full, or at the latest shortly after its first
 * acknowledgement, however long the listener takes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class AckBatcher {

    private static final int MAX_BATCH = 64;
    private static final Duration MAX_DELAY = Duration.ofMillis(2);

    private final Connection connection;

    /** The thread that is calling the listener. */
    private volatile @Nullable Thread listening;

    // Guarded by this.
    private Batch gathered = new Batch(0);
    private boolean timerSet;

    AckBatcher(Connection connection) {
        this.connection = connection;
    }

    /** Marks the calling thread as the listener's thread. */
    void listening() {
        listening = Thread.currentThread();
    }

    /** Returns whether acknowledgements of the calling thread are batched. */
    boolean isBatching() {
        return listening == Thread.currentThread() && connection.supports(Feature.ACKS);
    }

    /**
     * Acknowledges a delivery.
     *
     * @param link the epoch of the link on which it arrived
     */
    CompletionStage<Boolean> add(String delivery, long link) {
        Outcome outcome = new Outcome();
        Batch full = null;
        Batch former = null;
        boolean first;
        synchronized (this) {
            if (gathered.link != link) {
                former = gathered;
                gathered = new Batch(link);
            }
            gathered.deliveries.add(delivery);
            gathered.outcomes.add(outcome);
            if (gathered.deliveries.size() >= MAX_BATCH) {
                full = gathered;
                gathered = new Batch(link);
            }
            first = !timerSet;
            timerSet = true;
        }
        send(former);
        send(full);
        if (first) {
            connection.threads().after(MAX_DELAY, this::late);
        }
        return outcome;
    }

    private void late() {
        synchronized (this) {
            timerSet = false;
        }
        flush();
    }

    /** Sends the batch because the listener has run out of deliveries or gives up its thread. */
    void pause() {
        listening = null;
        flush();
    }

    /** Sends the current batch. */
    void flush() {
        Batch batch;
        synchronized (this) {
            batch = gathered;
            gathered = new Batch(batch.link);
        }
        send(batch);
    }

    private void send(@Nullable Batch batch) {
        if (batch == null || batch.deliveries.isEmpty()) {
            return;
        }
        Request request = Request.op("queue.ack").onLink(batch.link);
        connection
                .ask(
                        request.compact(
                                (out, number) -> QueueCodec.acks(out, number, batch.deliveries),
                                () -> request.with("deliveries", batch.deliveries),
                                Feature.ACKS),
                        reply -> BinaryReplies.value(reply, BitSet.class))
                .whenComplete(batch::settle);
    }

    /** The future of one acknowledgement, with the correlation id for its continuations. */
    private static final class Outcome extends CompletableFuture<Boolean> {
        private final @Nullable Object correlation;

        Outcome() {
            // Unlike current(), this does not convert the id to text.
            correlation = Correlation.capture();
        }
    }

    /** The acknowledgements of one request. */
    private static final class Batch {

        private final long link;
        private final List<String> deliveries = new ArrayList<>();
        private final List<Outcome> outcomes = new ArrayList<>();

        Batch(long link) {
            this.link = link;
        }

        void settle(@Nullable BitSet failed, @Nullable Throwable failure) {
            for (int i = 0; i < outcomes.size(); i++) {
                Outcome outcome = outcomes.get(i);
                Object before = Correlation.enter(outcome.correlation);
                if (failure != null) {
                    outcome.completeExceptionally(ClientFailures.unwrapped(failure));
                } else {
                    // Null means that the reply came in an unexpected form.
                    outcome.complete(failed != null && !failed.get(i));
                }
                Correlation.leave(before);
            }
        }
    }
}
