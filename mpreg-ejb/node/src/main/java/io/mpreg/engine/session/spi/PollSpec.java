package io.mpreg.engine.session.spi;

import io.mpreg.api.queue.ConsumerSpec;
import java.time.Duration;
import java.util.Optional;

/**
 * One request for messages by a worker that has no connection.
 *
 * @param max the most messages
 * @param waitTime the time to wait for the first
 * @param ackTimeout the time to settle them; empty for that of the queue
 */
public record PollSpec(
        ConsumerSpec consumer,
        boolean longRetries,
        int max,
        Duration waitTime,
        Optional<Duration> ackTimeout) {}
