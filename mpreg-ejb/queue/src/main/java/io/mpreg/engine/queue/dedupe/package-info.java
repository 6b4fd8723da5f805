/**
 * The deduplication keys of one queue. The package {@code state} holds them, and {@code live}
 * claims them for each send. Start at {@link io.mpreg.engine.queue.dedupe.Deduplication}.
 */
@NullMarked
package io.mpreg.engine.queue.dedupe;

import org.jspecify.annotations.NullMarked;
