/**
 * A running queue: the lock, timer, store calls and consumer threads around its state machine, with
 * its bindings and the pins that delay a move. The queue system's facade uses it. Start at {@link
 * io.mpreg.engine.queue.live.LiveQueue}.
 */
@NullMarked
package io.mpreg.engine.queue.live;

import org.jspecify.annotations.NullMarked;
