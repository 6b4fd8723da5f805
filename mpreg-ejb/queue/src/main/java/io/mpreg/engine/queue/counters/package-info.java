/**
 * The statistics of one queue. The state machine counts, and reads them for operators. Start at
 * {@link io.mpreg.engine.queue.counters.QueueCounters}.
 */
@NullMarked
package io.mpreg.engine.queue.counters;

import org.jspecify.annotations.NullMarked;
