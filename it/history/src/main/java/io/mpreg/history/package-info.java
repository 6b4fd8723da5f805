/**
 * Recorded histories of concurrent operations, and their check for linearizability. The engine's
 * simulations and the benchmarks use it. Start at {@link io.mpreg.history.Linearizability}.
 */
@NullMarked
package io.mpreg.history;

import org.jspecify.annotations.NullMarked;
