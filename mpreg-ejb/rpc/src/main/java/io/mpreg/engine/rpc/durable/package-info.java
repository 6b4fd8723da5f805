/**
 * Durable requests, which are stored in queues and survive a restart. The RPC client and topic
 * triggers submit them. Start at {@link io.mpreg.engine.rpc.durable.QueuedCalls}.
 */
@NullMarked
package io.mpreg.engine.rpc.durable;

import org.jspecify.annotations.NullMarked;
