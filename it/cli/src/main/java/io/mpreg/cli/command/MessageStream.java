package io.mpreg.cli.command;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/**
 * Prints arriving messages until a count or a time is reached, the reader has gone, or the node
 * ends the flow.
 */
final class MessageStream {
    private static final long POLL_MS = 200;

    @Option(
            names = {"-n", "--count"},
            description = "Ends after this many messages.")
    long count = Long.MAX_VALUE;

    @Option(names = "--for", paramLabel = "DURATION", description = "Ends after this time.")
    Duration time = Duration.ofNanos(Long.MAX_VALUE);

    private final BlockingQueue<Arrival> arrivals = new ArrayBlockingQueue<>(64);
    private volatile boolean over;

    private record Arrival(Message<Payload> message, Runnable printed) {}

    /**
     * Hands over a message, and waits while the output is behind. {@code printed} runs only once it
     * is written.
     */
    void add(Message<Payload> message, Runnable printed) throws InterruptedException {
        boolean taken = false;
        while (!taken && !over) {
            taken = arrivals.offer(new Arrival(message, printed), POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    void print(Terminal terminal, CompletionStage<Void> ended) throws InterruptedException {
        CompletableFuture<Void> end = ended.toCompletableFuture();
        long start = System.nanoTime();
        try {
            long left = BaseCommand.positive("--count", count);
            while (left > 0 && System.nanoTime() - start < time.toNanos()) {
                Arrival next = arrivals.poll(POLL_MS, TimeUnit.MILLISECONDS);
                if (next != null) {
                    write(terminal, next.message);
                    if (terminal.isClosed()) {
                        return;
                    }
                    next.printed.run();
                    left--;
                } else if (end.isDone()) {
                    end.join();
                    return;
                }
            }
        } finally {
            over = true;
        }
    }

    private static void write(Terminal terminal, Message<Payload> message) {
        terminal.result(
                Row.of(
                        "messageId",
                        message.id(),
                        "topic",
                        message.topic(),
                        "timestamp",
                        message.timestamp(),
                        "headers",
                        message.headers().values(),
                        "payload",
                        Payloads.json(message.payload())),
                Formats.time(message.timestamp())
                        + " "
                        + message.topic()
                        + " "
                        + Payloads.text(message.payload()));
    }
}
