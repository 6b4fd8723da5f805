/**
 * Routing policies over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.route.RemoteRouting}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.route;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
