/**
 * The queues that run on a node, by name: those of its own store, and the replicated ones that it
 * leads. It also stores their holds. The placements and the cluster's queues use it. Start at
 * {@link io.mpreg.engine.queue.host.ServedQueues}.
 */
@NullMarked
package io.mpreg.engine.queue.host;

import org.jspecify.annotations.NullMarked;
