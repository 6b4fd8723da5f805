/**
 * The journal that stores persistent durable names and their messages. The node opens it and passes
 * it to the exchange. Start at {@link io.mpreg.engine.pubsub.store.JournalDurables}.
 */
@NullMarked
package io.mpreg.engine.pubsub.store;

import org.jspecify.annotations.NullMarked;
