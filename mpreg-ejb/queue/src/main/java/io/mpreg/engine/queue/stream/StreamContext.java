package io.mpreg.engine.queue.stream;

import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StreamStore;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Scheduler;

/**
 * The parts that a running stream works with.
 *
 * @param queues the store of the queue's definition and its ordinary messages
 * @param log the store of its retained messages and cursors
 */
public record StreamContext(
        StreamHost queue, QueueStore queues, StreamStore log, Scheduler workers, Clock clock) {}
