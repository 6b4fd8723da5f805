/**
 * The start of a client's consumers, and the takes of those that pull. Used by the queue clients of
 * this node. Start at {@link io.mpreg.engine.queue.consumer.ClientConsumers}.
 */
@NullMarked
package io.mpreg.engine.queue.consumer;

import org.jspecify.annotations.NullMarked;
