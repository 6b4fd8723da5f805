/**
 * The settings, values and storage port of queues. All queue packages and the node's configuration
 * use them. Start at {@link io.mpreg.engine.queue.spi.QueueStore}.
 */
@NullMarked
package io.mpreg.engine.queue.spi;

import org.jspecify.annotations.NullMarked;
