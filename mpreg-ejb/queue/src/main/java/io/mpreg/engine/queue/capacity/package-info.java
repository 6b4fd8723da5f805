/**
 * The limits of queues on messages, bytes and heap. Senders take capacity and the state machine
 * releases it. Start at {@link io.mpreg.engine.queue.capacity.QueueCapacity}.
 */
@NullMarked
package io.mpreg.engine.queue.capacity;

import org.jspecify.annotations.NullMarked;
