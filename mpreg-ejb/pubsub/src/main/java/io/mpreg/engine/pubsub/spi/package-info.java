/**
 * Settings, ports and values of pub/sub. All pub/sub packages, sessions and the node use them.
 * Start at {@link io.mpreg.engine.pubsub.spi.PubSubSettings}.
 */
@NullMarked
package io.mpreg.engine.pubsub.spi;

import org.jspecify.annotations.NullMarked;
