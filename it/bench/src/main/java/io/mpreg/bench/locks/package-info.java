/**
 * The speed of locks and counters, and the punctuality of schedules, on three nodes. The command
 * {@code it/bench/bench locks} runs it. Start at {@link io.mpreg.bench.locks.LocksWorkload}.
 */
@NullMarked
package io.mpreg.bench.locks;

import org.jspecify.annotations.NullMarked;
