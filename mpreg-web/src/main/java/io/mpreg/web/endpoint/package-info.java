/**
 * The client endpoint: handshake, origin check and choice of socket implementation. The web
 * container calls it. Start at {@link io.mpreg.web.endpoint.ClientEndpoint}.
 */
@NullMarked
package io.mpreg.web.endpoint;

import org.jspecify.annotations.NullMarked;
