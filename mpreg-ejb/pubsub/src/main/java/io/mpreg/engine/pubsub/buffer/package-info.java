/**
 * The messages that wait for a subscriber, their limits, and the slow-consumer rule. Each
 * subscriber owns one buffer. Start at {@link io.mpreg.engine.pubsub.buffer.PendingMessages}.
 */
@NullMarked
package io.mpreg.engine.pubsub.buffer;

import org.jspecify.annotations.NullMarked;
