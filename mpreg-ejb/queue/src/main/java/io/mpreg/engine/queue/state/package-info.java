/**
 * The deterministic state machine of one queue, without locks, clocks or I/O: the order of its
 * copies, their dispatch to consumers, timeouts, retries, deduplication, and the cursors of a
 * stream. The package {@code live} runs it. Start at {@link
 * io.mpreg.engine.queue.state.CopyLifecycle}.
 */
@NullMarked
package io.mpreg.engine.queue.state;

import org.jspecify.annotations.NullMarked;
