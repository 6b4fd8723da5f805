/**
 * The settings and ports of federation. The server's configuration and sockets use them. Start at
 * {@link io.mpreg.engine.federation.spi.FederationPort}.
 */
@NullMarked
package io.mpreg.engine.federation.spi;

import org.jspecify.annotations.NullMarked;
