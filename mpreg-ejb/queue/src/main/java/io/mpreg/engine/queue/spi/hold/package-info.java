/**
 * The port through which transactions hold acknowledgements in queues, and its values. The
 * transaction engine and the administration use it. Start at {@link
 * io.mpreg.engine.queue.spi.hold.QueueHolds}.
 */
@NullMarked
package io.mpreg.engine.queue.spi.hold;

import org.jspecify.annotations.NullMarked;
