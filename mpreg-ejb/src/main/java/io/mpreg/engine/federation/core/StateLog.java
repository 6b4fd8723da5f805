package io.mpreg.engine.federation.core;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Durable state as records in a queue of this node. The records stay unacknowledged until a later
 * snapshot replaces them.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
public final class StateLog {

    private static final String PREFIX = "mpreg.federation.state.";
    private static final String SNAPSHOT = "snapshot";
    private static final int RECORDS_PER_SNAPSHOT = 500;

    private final QueueClient queues;
    private final String name;
    private final Supplier<byte[]> snapshot;

    /** Used by the consumer alone. */
    private final List<Delivery<Payload>> held = new ArrayList<>();

    private boolean open;
    private int records = RECORDS_PER_SNAPSHOT;

    /**
     * Creates a log. Its queue is created with the first record.
     *
     * @param snapshot supplies one record that holds the whole state
     */
    public StateLog(FederationHost host, String subject, Supplier<byte[]> snapshot) {
        this.queues = host.ownQueues(host.storeLoop);
        this.name = PREFIX + subject;
        this.snapshot = snapshot;
    }

    /** Reads the stored records, oldest first. Call it before the first append. */
    public void replay(Consumer<byte[]> reader) {
        replay(queues, name, reader);
    }

    /** Reads the records of a subject that is no longer written, oldest first. */
    public static void replay(FederationHost host, String subject, Consumer<byte[]> reader) {
        replay(host.ownQueues(host.storeLoop), PREFIX + subject, reader);
    }

    private static void replay(QueueClient queues, String name, Consumer<byte[]> reader) {
        if (queues.info(name).isPresent()) {
            queues.browse(name, Integer.MAX_VALUE)
                    .forEach(record -> reader.accept(record.payload().bytes()));
        }
    }

    /**
     * Stores a change that the snapshot includes already. The future may be joined, and completes
     * on the store loop.
     */
    public CompletableFuture<?> append(byte[] change) {
        try {
            if (!open) {
                queues.create(FederationHost.ownQueue(name, ConsumerSpec.MAX_PREFETCH));
                queues.<Payload>consume(
                        ConsumerSpec.of(name).prefetch(ConsumerSpec.MAX_PREFETCH),
                        Payload.class,
                        this::hold);
                open = true;
            }
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
        boolean whole = ++records > RECORDS_PER_SNAPSHOT;
        records = whole ? 0 : records;
        QueueMessage record =
                QueueMessage.of(
                        new Payload("application/octet-stream", whole ? snapshot.get() : change));
        return queues.sendAsync(name, whole ? record.header(SNAPSHOT, "true") : record)
                .toCompletableFuture();
    }

    /** Stores a snapshot in the place of all records. */
    public CompletableFuture<?> replace() {
        records = RECORDS_PER_SNAPSHOT;
        return append(new byte[0]);
    }

    private void hold(Delivery<Payload> record) {
        if (record.headers().get(SNAPSHOT).isPresent()) {
            held.forEach(Delivery::ack);
            held.clear();
        }
        held.add(record);
    }
}
