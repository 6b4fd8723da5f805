/**
 * The parts of the TCP transport that both ends share: the preface, the offer of a port, and TLS.
 * The client and the node use them; they are not for applications. Start at {@link
 * io.mpreg.wire.tcp.Preface}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.tcp;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
