/**
 * The progress of one consumer group through a stream: its stored cursor, and the window of
 * messages that it has loaded. The package {@code state} keeps one of each for every group. Start
 * at {@link io.mpreg.engine.queue.cursor.GroupFeed}.
 */
@NullMarked
package io.mpreg.engine.queue.cursor;

import org.jspecify.annotations.NullMarked;
