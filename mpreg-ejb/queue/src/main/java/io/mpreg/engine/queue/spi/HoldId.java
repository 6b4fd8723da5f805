package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;

/**
 * The name under which a transaction holds messages.
 *
 * @param node the id of the node that coordinates the transaction
 */
public record HoldId(Ulid transaction, String node) {}
