/**
 * The work of a running stream outside its state machine: reading the log, storing cursors and dead
 * letters, and retention. The package {@code live} gives each stream one {@link
 * io.mpreg.engine.queue.stream.LiveStream}, through which all others reach it. Start there.
 */
@NullMarked
package io.mpreg.engine.queue.stream;

import org.jspecify.annotations.NullMarked;
