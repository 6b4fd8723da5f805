/**
 * The agreement between the work on a queue and its move to another node. Start at {@link
 * io.mpreg.engine.queue.pin.QueuePins}.
 */
@NullMarked
package io.mpreg.engine.queue.pin;

import org.jspecify.annotations.NullMarked;
