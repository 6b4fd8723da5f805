package io.mpreg.cli.command;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.cli.connection.Connector;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Table;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code bench}: a closed loop of messages from this process through the node and back.
 */
@Command(
        name = "bench",
        description =
                "Measures rate and latency through a node, under a name of its own below 'bench.'.")
public final class BenchCommand extends BaseCommand implements Callable<Integer> {
    enum Workload {
        PUBSUB,
        QUEUE,
        RPC
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "WORKLOAD",
            description = "pubsub (default), queue or rpc.")
    Workload workload = Workload.PUBSUB;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "The time to run. Default: 10s.")
    Duration time = Duration.ofSeconds(10);

    @Option(names = "--bytes", description = "The size of a payload, at least 8. Default: 128.")
    int bytes = 128;

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            description = "The messages under way at once. Default: 256.")
    int inFlight = 256;

    private final String name = "bench." + Long.toHexString(ThreadLocalRandom.current().nextLong());
    private final Histogram latencies = new ConcurrentHistogram(2);
    private final Semaphore room = new Semaphore(0);
    private volatile @Nullable Throwable failure;

    public BenchCommand(Connector connector) {
        super(connector);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (bytes < Long.BYTES) {
            throw CommandFailure.wrongUse("--bytes must be at least 8");
        }
        room.release((int) positive("--in-flight", inFlight));
        switch (workload) {
            case PUBSUB -> {
                client().topics()
                        .subscribe(name, Payload.class, message -> arrived(message.payload()));
                measure(
                        payload ->
                                client().topics()
                                        .publishAsync(Publication.on(name).payload(payload)));
            }
            case RPC -> {
                client().rpc()
                        .register(
                                FunctionSpec.named(name).concurrency(inFlight),
                                call -> call.args().get(0).payload());
                measure(
                        payload ->
                                client().rpc()
                                        .callAsync(name, payload)
                                        .thenRun(() -> arrived(payload)));
            }
            case QUEUE -> measureQueue(client().queues());
        }
        return 0;
    }

    private void measureQueue(QueueClient queues) throws InterruptedException {
        queues.create(QueueSpec.named(name));
        Thread onInterrupt =
                new Thread(
                        () -> {
                            room.drainPermits();
                            failure = new InterruptedException();
                            queues.delete(name);
                        });
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        try {
            queues.<Payload>consume(
                    ConsumerSpec.of(name).prefetch(inFlight).autoAck(false),
                    Payload.class,
                    delivery -> delivery.ack().thenRun(() -> arrived(delivery.payload())));
            measure(payload -> queues.sendAsync(name, QueueMessage.of(payload)));
        } finally {
            queues.delete(name);
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        }
    }

    private void measure(Function<Payload, CompletionStage<?>> send) throws InterruptedException {
        terminal.note("Measuring " + name + " for " + Formats.duration((double) time.toMillis()));
        long start = System.nanoTime();
        do {
            acquire(1);
            send.apply(
                            new Payload(
                                    "application/octet-stream",
                                    ByteBuffer.allocate(bytes).putLong(System.nanoTime()).array()))
                    .whenComplete(
                            (receipt, error) -> {
                                if (error != null) {
                                    failure = error;
                                    room.release();
                                }
                            });
        } while (System.nanoTime() - start < time.toNanos());
        acquire(inFlight);
        Row result =
                Row.of(
                        "workload",
                        workload,
                        "messages",
                        latencies.getTotalCount(),
                        "perSecond",
                        latencies.getTotalCount() * 1e9 / (double) (System.nanoTime() - start),
                        "p50Ms",
                        latencies.getValueAtPercentile(50) / 1e6,
                        "p99Ms",
                        latencies.getValueAtPercentile(99) / 1e6);
        terminal.result(
                result,
                new Table()
                        .texts("workload")
                        .numbers("messages")
                        .number("per second", "perSecond")
                        .number("p50", "p50Ms", Formats::duration)
                        .number("p99", "p99Ms", Formats::duration)
                        .lines(List.of(result), terminal.width()));
    }

    private void acquire(int permits) throws InterruptedException {
        boolean acquired =
                room.tryAcquire(permits, connector.timeout().toMillis(), TimeUnit.MILLISECONDS);
        Throwable failed = failure;
        if (failed != null) {
            throw CommandFailure.of(failed);
        }
        if (!acquired) {
            throw CommandFailure.of(
                    ErrorCode.TIMED_OUT.id(), "messages did not come back; lower --in-flight");
        }
    }

    private void arrived(Payload payload) {
        latencies.recordValue(System.nanoTime() - ByteBuffer.wrap(payload.bytes()).getLong());
        room.release();
    }
}
