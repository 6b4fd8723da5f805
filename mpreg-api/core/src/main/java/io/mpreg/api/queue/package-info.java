/**
 * Durable queues with acknowledgement, redelivery and dead letters. Used by applications. Start at
 * {@link io.mpreg.api.queue.QueueClient}.
 */
@NullMarked
package io.mpreg.api.queue;

import org.jspecify.annotations.NullMarked;
