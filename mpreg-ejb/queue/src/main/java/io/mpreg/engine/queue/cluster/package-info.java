/**
 * The queues of a cluster: each has one owner, which every node reaches. The queue engine uses it
 * once the node has a cluster. Start at {@link io.mpreg.engine.queue.cluster.ClusterQueues}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster;

import org.jspecify.annotations.NullMarked;
