/**
 * Consumers that follow their queue from owner to owner. The queue engine uses them in a cluster.
 * Start at {@link io.mpreg.engine.queue.cluster.consume.RoamingConsumer}.
 */
@NullMarked
package io.mpreg.engine.queue.cluster.consume;

import org.jspecify.annotations.NullMarked;
