/**
 * Recorded traffic on a rig for what exists once in a cluster: locks, counters, atomic cache
 * operations and schedules. The check {@code faults} runs it beside the flows of messages. Start at
 * {@link io.mpreg.bench.once.OnceLoad}.
 */
@NullMarked
package io.mpreg.bench.once;

import org.jspecify.annotations.NullMarked;
