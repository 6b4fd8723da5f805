package io.mpreg.cli.command;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.cli.terminal.Formats;
import io.mpreg.cli.terminal.Row;
import io.mpreg.cli.terminal.Terminal;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

    @Option(
            names = "--raw",
            description = "Writes only the bytes of the payloads, with nothing between them.")
    boolean raw;

    @Option(
            names = "--selector",
            paramLabel = "CONDITION",
            description = "Takes only messages whose headers meet it, such as \"amount > 100\".")
    Optional<String> selector = Optional.empty();

    private final BlockingQueue<Arrival> arrivals = new ArrayBlockingQueue<>(64);
    private volatile boolean over;

    private record Arrival(Message<Payload> message, OptionalLong offset, Runnable printed) {}

    /**
     * Hands over a message, and waits while the output is behind. {@code printed} runs only once it
     * is written.
     */
    void add(Message<Payload> message, OptionalLong offset, Runnable printed)
            throws InterruptedException {
        boolean taken = false;
        while (!taken && !over) {
            taken =
                    arrivals.offer(
                            new Arrival(message, offset, printed), POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Refuses wrong options, before a message is taken. */
    void check(Terminal terminal) {
        BaseCommand.positive("--count", count);
        // A script's unset variable must not take all messages.
        if (selector.filter(String::isBlank).isPresent()) {
            throw CommandFailure.wrongUse("--selector is empty; leave it out for all messages");
        }
        if (raw && (terminal.isJson() || terminal.isInteractive())) {
            throw CommandFailure.wrongUse("--raw writes to a file or a pipe, and not with --json");
        }
    }

    /** Prints the messages; {@code text} gives a payload's form in a plain line. */
    void print(Terminal terminal, CompletionStage<Void> ended, Function<Payload, String> text)
            throws InterruptedException {
        CompletableFuture<Void> end = ended.toCompletableFuture();
        long start = System.nanoTime();
        try {
            long left = count;
            while (left > 0 && System.nanoTime() - start < time.toNanos()) {
                Arrival next = arrivals.poll(POLL_MS, TimeUnit.MILLISECONDS);
                if (next != null) {
                    write(terminal, next, text);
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

    private void write(Terminal terminal, Arrival arrival, Function<Payload, String> text) {
        Message<Payload> message = arrival.message;
        if (raw) {
            terminal.out().writeBytes(message.payload().bytes());
            return;
        }
        terminal.result(
                Row.of(
                        "messageId",
                        message.id(),
                        "offset",
                        arrival.offset.isPresent() ? arrival.offset.getAsLong() : null,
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
                        + text.apply(message.payload()));
    }
}
