/** The number of deliveries that a message gets, and the pauses between them. */
@NullMarked
package io.mpreg.engine.queue.retry;

import org.jspecify.annotations.NullMarked;
