/**
 * Routing policies over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.route.RemoteRouting}.
 */
@NullMarked
package io.mpreg.client.route;

import org.jspecify.annotations.NullMarked;
