/**
 * The queues as other parts of the node use them, beyond the public API: pages and batches for
 * sessions, holds for transactions, listings for REST, and the special queues of topics and
 * workflows. Start at {@link io.mpreg.engine.queue.spi.client.NodeQueueClient}.
 */
@NullMarked
package io.mpreg.engine.queue.spi.client;

import org.jspecify.annotations.NullMarked;
