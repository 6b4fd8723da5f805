package io.mpreg.bench.reactive.probe;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/**
 * One way to do the work. Its queues are {@code NAME.send}, {@code NAME.consume}, {@code
 * NAME.process} and {@code NAME.processed}, and its topic is {@code NAME.topic}.
 */
public interface Way {

    /** The payload. */
    record Item(int number, String text) {}

    /** Sends to the queue without a consumer; the stage completes with the confirmation. */
    CompletionStage<?> send(Item item);

    /** Publishes with a guarantee. */
    CompletionStage<?> publish(Item item);

    /** Returns a permit for each message that the subscriber has got. */
    Semaphore heard();
}
