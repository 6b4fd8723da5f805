/**
 * Sends to queues on other nodes and to replicated ones: runs, repeats and parking. The queue
 * engine uses it in a cluster. Start at {@link io.mpreg.engine.queue.cluster.send.ForwardedSends}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.send;

import org.jspecify.annotations.NullMarked;
