/**
 * The values of a <i>subscription queue</i>, which keeps the messages of a persistent durable name.
 * Start at {@link io.mpreg.engine.queue.spi.subscription.QueueSubscription}.
 */
@NullMarked
package io.mpreg.engine.queue.spi.subscription;

import org.jspecify.annotations.NullMarked;
