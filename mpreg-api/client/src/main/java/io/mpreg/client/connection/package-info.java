/**
 * The connection of the remote client: pending requests, reconnects and callbacks. The packages for
 * topics, queues, RPC, cache, monitor and routing use it. Start at {@link
 * io.mpreg.client.connection.Connection}.
 */
@NullMarked
package io.mpreg.client.connection;

import org.jspecify.annotations.NullMarked;
