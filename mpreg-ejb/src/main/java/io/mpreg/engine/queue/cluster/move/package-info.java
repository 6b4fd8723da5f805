/**
 * The move of a queue to another node: the hand-over of a node that stops, and the merge of two
 * queues with one name. The queue engine uses it in a cluster. Start at {@link
 * io.mpreg.engine.queue.cluster.move.QueueMoves}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.move;

import org.jspecify.annotations.NullMarked;
