package io.mpreg.engine.node;

import io.mpreg.engine.pubsub.spi.DurableStore;
import io.mpreg.engine.queue.spi.QueueStore;

/**
 * Stores that replace the journals in a node's data folder. The node closes them.
 *
 * @param queues the store of queues and their messages
 * @param durables the store of durable subscriptions
 */
public record NodeStores(QueueStore queues, DurableStore durables) {}
