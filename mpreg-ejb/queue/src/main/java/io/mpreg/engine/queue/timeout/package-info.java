/**
 * The deadlines of the deliveries in flight, and the delays and expiries of the waiting copies. A
 * queue's state machine keeps them. Start at {@link io.mpreg.engine.queue.timeout.AckTimeouts}.
 */
@NullMarked
package io.mpreg.engine.queue.timeout;

import org.jspecify.annotations.NullMarked;
