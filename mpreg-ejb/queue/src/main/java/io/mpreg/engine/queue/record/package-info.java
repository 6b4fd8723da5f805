/**
 * The queues that serve as tables of records, whose messages pass the state machine by. The package
 * {@code live} gives each of them one {@link io.mpreg.engine.queue.record.RecordTable}. Start
 * there.
 */
@NullMarked
package io.mpreg.engine.queue.record;

import org.jspecify.annotations.NullMarked;
