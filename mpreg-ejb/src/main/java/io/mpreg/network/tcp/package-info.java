/**
 * The TCP transport: a listener, its selector threads, and the admission of clients, members and
 * gateways. A bean opens it, and asks it for tickets. Start at {@link
 * io.mpreg.network.tcp.TcpServer}.
 */
@NullMarked
package io.mpreg.network.tcp;

import org.jspecify.annotations.NullMarked;
