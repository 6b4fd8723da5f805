package io.mpreg.faults.fuzz;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A well-behaved client that runs one operation at a time and checks the results. */
final class Bystander implements AutoCloseable {

    private static final int MOST = 2_000_000;
    private static final long PATIENCE_S = 10;
    private static final String TOPIC = "bystander.topic";
    private static final String QUEUE = "bystander";

    private final RemoteMpregClient client;
    private final BlockingQueue<Integer> heard = new LinkedBlockingQueue<>(1000);
    private final BlockingQueue<Integer> taken = new LinkedBlockingQueue<>(1000);
    private final long[] nanos = new long[MOST];
    private int operations;
    private int wrong;
    private int number;

    Bystander(String webSocket) {
        client = MpregClients.connect(RemoteOptions.to(webSocket).application("bystander"));
        client.topics().subscribe(TOPIC, Integer.class, message -> heard.add(message.body()));
        client.queues().create(QueueSpec.named(QUEUE));
        client.queues()
                .consume(
                        QUEUE,
                        Integer.class,
                        delivery -> {
                            taken.add(delivery.body());
                            delivery.ack();
                        });
    }

    /** Clears the measurements. */
    void clear() {
        operations = 0;
        wrong = 0;
    }

    /** One round of a publication, a call and a message of a queue. */
    void round() throws InterruptedException {
        number++;
        timed(
                () -> {
                    client.topics().publish(TOPIC, number);
                    return awaited(heard);
                });
        timed(() -> client.rpc().call("mpreg.echo", number).as(Integer.class));
        timed(
                () -> {
                    client.queues().send(QUEUE, QueueMessage.of(number));
                    return awaited(taken);
                });
    }

    /*
     * Skips late results of rounds that timed out.
     */
    private @Nullable Integer awaited(BlockingQueue<Integer> from) throws InterruptedException {
        Integer got;
        do {
            got = from.poll(PATIENCE_S, TimeUnit.SECONDS);
        } while (got != null && got != number);
        return got;
    }

    /** An operation that must return the number of the round. */
    private interface Operation {
        @Nullable Integer run() throws InterruptedException;
    }

    private void timed(Operation operation) throws InterruptedException {
        long begun = System.nanoTime();
        @Nullable Integer got;
        try {
            got = operation.run();
        } catch (MpregException e) {
            got = null;
        }
        if (operations < MOST) {
            nanos[operations++] = System.nanoTime() - begun;
        }
        if (got == null || got != number) {
            wrong++;
        }
    }

    /** Returns the number of frames that the node has received. */
    long framesIn() {
        return metric("transport.framesIn");
    }

    /** Returns the number of frames that the node could not parse. */
    long malformedFrames() {
        return metric("transport.malformedFrames");
    }

    /** Returns the number of the node's connections. */
    long sessions() {
        return metric("transport.sessions");
    }

    private long metric(String name) {
        return ((Number) requireNonNull(client.monitor().metrics().get(name))).longValue();
    }

    int operations() {
        return operations;
    }

    /** Returns the number of operations with a wrong result. */
    int wrong() {
        return wrong;
    }

    /** Returns a latency percentile in milliseconds. */
    double percentileMs(double share) {
        long[] sorted = Arrays.copyOf(nanos, operations);
        Arrays.sort(sorted);
        return sorted.length == 0
                ? 0
                : sorted[(int) Math.min(sorted.length - 1, sorted.length * share)] / 1e6;
    }

    @Override
    public void close() {
        client.close();
    }
}
