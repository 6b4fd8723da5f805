/**
 * The sockets of a node: the fabric between members, the links between clusters and the TCP
 * transport. This package has the peers and the ports that they share with the WebSocket endpoints.
 * Start at {@link io.mpreg.network.SessionPort}.
 */
@NullMarked
package io.mpreg.network;

import org.jspecify.annotations.NullMarked;
