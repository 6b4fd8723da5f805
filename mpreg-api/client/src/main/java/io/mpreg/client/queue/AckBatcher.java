package io.mpreg.client.queue;

import io.mpreg.api.Correlation;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.BinaryReplies;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.BlockCodec;
import io.mpreg.wire.bin.Feature;
import io.mpreg.wire.bin.QueueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Batches the acknowledgements that a consumer's listener makes while more deliveries wait for it.
 * A batch is sent when no delivery waits, when it is full, or at the latest shortly after its first
 * acknowledgement, however long the listener takes. Neighbours from blocks make a range.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class AckBatcher {

    private static final int MAX_BATCH = 64;
    private static final int MIN_RANGE = 32;

    /** A range that breaks off before this length is not worth a request of its own. */
    private static final int SHORT_RANGE = 3;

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
        if (listening != Thread.currentThread()) {
            listening = Thread.currentThread();
        }
    }

    /** Returns whether acknowledgements of the calling thread are batched. */
    boolean isBatching() {
        return listening == Thread.currentThread() && connection.supports(Feature.ACKS);
    }

    /**
     * Acknowledges a delivery.
     *
     * @param id its id, or the prefix of that
     * @param number the rest of the id, or {@link RemoteDelivery#SINGLE}
     * @param link the epoch of the link on which it arrived
     */
    CompletionStage<Boolean> add(String id, long number, long link) {
        Outcome outcome = new Outcome();
        Batch full = null;
        Batch former = null;
        boolean first;
        synchronized (this) {
            if (!gathered.takes(id, number, link)) {
                former = gathered;
                gathered = new Batch(link);
            }
            gathered.add(id, number, outcome);
            if (gathered.isFull()) {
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

    /** Sends a range that is worth a request, so that the node can lease the next block. */
    void endOfBlock() {
        boolean due;
        synchronized (this) {
            due = gathered.outcomes.size() >= MIN_RANGE;
        }
        if (due) {
            flush();
        }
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
        if (batch == null || batch.outcomes.isEmpty()) {
            return;
        }
        Request request = Request.op("queue.ack").onLink(batch.link);
        connection
                .ask(
                        request.compact(
                                batch::write,
                                () -> request.with("deliveries", batch.ids()),
                                batch.isRange() ? Feature.BLOCKS : Feature.ACKS),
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

    /** The acknowledgements of one request: of single deliveries, or of one range. */
    private static final class Batch {

        private final long link;
        private final List<String> deliveries = new ArrayList<>();
        private final List<Outcome> outcomes = new ArrayList<>();

        /** True if it lists deliveries of blocks, because they have come out of order. */
        private boolean scattered;

        // The range.
        private String prefix = "";
        private long first = RemoteDelivery.SINGLE;

        Batch(long link) {
            this.link = link;
        }

        boolean isRange() {
            return first != RemoteDelivery.SINGLE;
        }

        /** Makes room for an acknowledgement; returns false if that needs another batch. */
        boolean takes(String id, long number, long itsLink) {
            if (itsLink != link || outcomes.isEmpty()) {
                return itsLink == link;
            }
            if (isRange() && !continues(id, number) && outcomes.size() < SHORT_RANGE) {
                deliveries.addAll(ids());
                first = RemoteDelivery.SINGLE;
                scattered = true;
            }
            return isRange() ? continues(id, number) : scattered || number == RemoteDelivery.SINGLE;
        }

        private boolean continues(String id, long number) {
            return number == first + outcomes.size() && id.equals(prefix);
        }

        void add(String id, long number, Outcome outcome) {
            if (number == RemoteDelivery.SINGLE) {
                deliveries.add(id);
            } else if (scattered) {
                deliveries.add(BlockCodec.deliveryId(id, number));
            } else if (outcomes.isEmpty()) {
                prefix = id;
                first = number;
            }
            outcomes.add(outcome);
        }

        boolean isFull() {
            return outcomes.size() >= (isRange() ? BlockCodec.MAX_MESSAGES : MAX_BATCH);
        }

        private BlockCodec.Range range() {
            return new BlockCodec.Range(prefix, first, outcomes.size());
        }

        List<String> ids() {
            return isRange()
                    ? IntStream.range(0, outcomes.size()).mapToObj(range()::id).toList()
                    : deliveries;
        }

        void write(BinaryWriter out, long request) {
            if (isRange()) {
                BlockCodec.ackRange(out, request, range());
            } else {
                QueueCodec.acks(out, request, deliveries);
            }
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
