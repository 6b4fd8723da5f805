/**
 * Durable names: subscriptions that collect messages while they have no listener. The exchange
 * attaches listeners to them. Start at {@link io.mpreg.engine.pubsub.durable.DurableNames}.
 */
@NullMarked
package io.mpreg.engine.pubsub.durable;

import org.jspecify.annotations.NullMarked;
