/**
 * The move of a queue to another home. A hand-over of a node that stops, and a merge of two queues
 * with one name, move batches. A relocation, for a drain or another number of replicas, switches to
 * a whole copy. The queue engine uses it in a cluster. Start at {@link
 * io.mpreg.engine.queue.cluster.move.QueueMoves}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.move;

import org.jspecify.annotations.NullMarked;
