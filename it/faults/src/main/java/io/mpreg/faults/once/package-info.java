/**
 * Recorded traffic on a rig for what exists once in a cluster: locks, counters, atomic cache
 * operations and schedules. The check {@code faults} runs it beside the flows of messages. Start at
 * {@link io.mpreg.faults.once.OnceLoad}.
 */
@NullMarked
package io.mpreg.faults.once;

import org.jspecify.annotations.NullMarked;
