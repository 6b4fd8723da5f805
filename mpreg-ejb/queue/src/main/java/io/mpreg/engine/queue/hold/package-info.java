/**
 * The held acknowledgements of the queues that run on this node: their writes, in order. The
 * placements build their {@link io.mpreg.engine.queue.spi.hold.QueueHolds} on it. Start at {@link
 * io.mpreg.engine.queue.hold.HoldWriter}.
 */
@NullMarked
package io.mpreg.engine.queue.hold;

import org.jspecify.annotations.NullMarked;
