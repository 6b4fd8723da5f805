/** Queues. */
@NullMarked
package io.mpreg.engine.queue.live;

import org.jspecify.annotations.NullMarked;
