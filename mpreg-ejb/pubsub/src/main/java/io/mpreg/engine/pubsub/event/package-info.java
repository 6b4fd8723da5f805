/**
 * Counters, monitor events, control events and drop reports of pub/sub. Publishers and subscribers
 * report here. Start at {@link io.mpreg.engine.pubsub.event.ExchangeEvents}.
 */
@NullMarked
package io.mpreg.engine.pubsub.event;

import org.jspecify.annotations.NullMarked;
