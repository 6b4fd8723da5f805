/**
 * The connection of the remote client: pending requests, reconnects and callbacks. The packages for
 * topics, queues, RPC, cache, monitor and routing use it. Start at {@link
 * io.mpreg.client.connection.Connection}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.connection;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
