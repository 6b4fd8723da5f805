/** Queues. */
@NullMarked
package io.mpreg.engine.queue.state;

import org.jspecify.annotations.NullMarked;
