/**
 * Replicated queues: a queue store whose writes are the log of a consensus group. The queue engine
 * serves them on the node that leads the group. Start at {@link
 * io.mpreg.engine.queue.replica.ReplicatedQueues}, and for streams at {@code StreamFiles}.
 */
@NullMarked
package io.mpreg.engine.queue.replica;

import org.jspecify.annotations.NullMarked;
