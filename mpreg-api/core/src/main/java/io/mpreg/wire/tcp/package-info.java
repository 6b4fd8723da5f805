/**
 * The parts of the TCP transport that both ends share: the preface, the offer of a port, and TLS.
 * The client and the node use them; they are not for applications. Start at {@link
 * io.mpreg.wire.tcp.Preface}.
 */
@NullMarked
package io.mpreg.wire.tcp;

import org.jspecify.annotations.NullMarked;
