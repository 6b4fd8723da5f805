/** Queues. */
@NullMarked
package io.mpreg.engine.queue.spi;

import org.jspecify.annotations.NullMarked;
