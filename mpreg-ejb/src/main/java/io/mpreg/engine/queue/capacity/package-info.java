/** Queues. */
@NullMarked
package io.mpreg.engine.queue.capacity;

import org.jspecify.annotations.NullMarked;
