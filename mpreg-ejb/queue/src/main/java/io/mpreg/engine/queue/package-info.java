/**
 * The queue system of a node: its facade, topic-routed sending and administration. The node,
 * sessions and durable calls use it. Start at {@link io.mpreg.engine.queue.QueueEngine}.
 */
@NullMarked
package io.mpreg.engine.queue;

import org.jspecify.annotations.NullMarked;
