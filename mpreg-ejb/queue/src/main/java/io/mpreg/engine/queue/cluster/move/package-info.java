/**
 * The move of a queue to another home. A relocation, for a stop, a drain or another number of
 * replicas, transfers the whole queue and then switches. A merge joins two queues of one name batch
 * by batch. The queue engine uses it in a cluster. Start at {@link
 * io.mpreg.engine.queue.cluster.move.QueueMoves}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.move;

import org.jspecify.annotations.NullMarked;
