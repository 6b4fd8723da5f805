/**
 * The rules of queues in a cluster that still has nodes of 0.5.0. The moves of queues and the
 * deliveries from outboxes use them, and they go when such a cluster is no longer supported. Start
 * at {@link io.mpreg.engine.queue.v050.OlderOwners}.
 */
@NullMarked
package io.mpreg.engine.queue.v050;

import org.jspecify.annotations.NullMarked;
