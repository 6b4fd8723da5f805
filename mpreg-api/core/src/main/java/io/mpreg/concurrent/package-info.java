/**
 * Scheduling of small tasks: one after the other on a shared executor, on a pool that grows, or
 * gathered by the thread that produces them; and the tables of state machines. Used by the node and
 * by the remote client alike; no part of the public API. Start at {@link
 * io.mpreg.concurrent.SerialExecutor}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.concurrent;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
