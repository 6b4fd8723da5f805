/**
 * The TCP transport: a listener, its selector threads, and the admission of clients, members and
 * gateways. The node starts it, and the web module asks it for offers. Start at {@link
 * io.mpreg.ejb.tcp.TcpTransport}.
 */
@NullMarked
package io.mpreg.ejb.tcp;

import org.jspecify.annotations.NullMarked;
