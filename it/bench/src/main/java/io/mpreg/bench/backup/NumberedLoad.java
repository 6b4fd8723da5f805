package io.mpreg.bench.backup;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Numbered messages in one queue. While it runs, each one that is consumed is replaced by the next
 * number, so the depth stays.
 */
final class NumberedLoad {
    private static final int IN_FLIGHT = 512;

    final String queue;
    private final int bytes;
    private final Semaphore room = new Semaphore(IN_FLIGHT);
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong confirmed = new AtomicLong();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    NumberedLoad(String queue, int bytes) {
        this.queue = queue;
        this.bytes = Math.max(Long.BYTES, bytes);
    }

    void fill(QueueClient client, int count) {
        for (int i = 0; i < count; i++) {
            send(client);
        }
        room.acquireUninterruptibly(IN_FLIGHT);
        room.release(IN_FLIGHT);
    }

    private void send(QueueClient client) {
        room.acquireUninterruptibly();
        byte[] body = ByteBuffer.allocate(bytes).putLong(sent.getAndIncrement()).array();
        var unused =
                client.sendAsync(
                                queue,
                                QueueMessage.of(new Payload("application/octet-stream", body)))
                        .whenComplete(
                                (receipt, error) -> {
                                    if (error == null) {
                                        confirmed.incrementAndGet();
                                    } else {
                                        failure.set(error);
                                    }
                                    room.release();
                                });
    }

    Consumer run(QueueClient consuming, QueueClient sending) {
        return consuming.<Payload>consume(
                ConsumerSpec.of(queue).prefetch(IN_FLIGHT).autoAck(true),
                Payload.class,
                one -> {
                    delivered.incrementAndGet();
                    send(sending);
                });
    }

    /** Returns the number below which all messages are confirmed. */
    long confirmed() {
        if (failure.get() != null) {
            throw new IllegalStateException("a send to " + queue + " failed", failure.get());
        }
        return confirmed.get();
    }

    /** Returns the number from which on no message has been acknowledged. */
    long delivered() {
        return delivered.get();
    }

    /**
     * Consumes the restored queue, and throws unless it has all numbers of a range, in order and
     * without a gap.
     */
    void check(QueueClient client, long from, long to) throws InterruptedException {
        long depth = client.info(queue).orElseThrow().stats().depth();
        AtomicLong first = new AtomicLong(-1);
        AtomicLong count = new AtomicLong();
        AtomicLong misplaced = new AtomicLong();
        Semaphore arrived = new Semaphore(0);
        try (Consumer unused =
                client.<Payload>consume(
                        ConsumerSpec.of(queue).prefetch(IN_FLIGHT).autoAck(true),
                        Payload.class,
                        one -> {
                            Payload body = Objects.requireNonNull(one.body());
                            long number = ByteBuffer.wrap(body.bytes()).getLong();
                            first.compareAndSet(-1, number);
                            misplaced.addAndGet(
                                    number == first.get() + count.getAndIncrement()
                                                    && body.size() == bytes
                                            ? 0
                                            : 1);
                            arrived.release();
                        })) {
            for (long i = 0; i < depth; i++) {
                if (!arrived.tryAcquire(1, TimeUnit.MINUTES)) {
                    throw new IllegalStateException(
                            queue + " has stopped after " + i + " of " + depth);
                }
            }
        }
        if (misplaced.get() > 0 || depth == 0 || first.get() > from || first.get() + depth < to) {
            throw new IllegalStateException(
                    queue
                            + " must have "
                            + from
                            + " to "
                            + to
                            + ", and has "
                            + depth
                            + " from "
                            + first
                            + " on, "
                            + misplaced
                            + " of them misplaced");
        }
    }
}
