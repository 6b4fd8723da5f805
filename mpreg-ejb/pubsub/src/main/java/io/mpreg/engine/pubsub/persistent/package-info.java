/**
 * Persistent durable names, each of which is a queue. Every node sends its own publications there,
 * and a subscriber consumes from it. Start at {@link
 * io.mpreg.engine.pubsub.persistent.PersistentNames}.
 */
@NullMarked
package io.mpreg.engine.pubsub.persistent;

import org.jspecify.annotations.NullMarked;
