/**
 * Positions, pages and figures of streams: queues that keep their messages after the
 * acknowledgement. Used by applications, through {@link io.mpreg.api.queue.QueueClient}. Start at
 * {@link io.mpreg.api.stream.StreamPosition}.
 */
@NullMarked
package io.mpreg.api.stream;

import org.jspecify.annotations.NullMarked;
