/**
 * The deadlines of the deliveries in flight, which a queue's state machine keeps. Start at {@link
 * io.mpreg.engine.queue.timeout.AckTimeouts}.
 */
@NullMarked
package io.mpreg.engine.queue.timeout;

import org.jspecify.annotations.NullMarked;
