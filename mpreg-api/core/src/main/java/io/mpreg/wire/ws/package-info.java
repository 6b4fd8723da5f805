/**
 * The WebSocket codec (RFC 6455): frame heads, masks, close frames and the handshake key. The
 * client, the web module and the TCP transport share it; it is not for applications. Start at
 * {@link io.mpreg.wire.ws.FrameHeadDecoder}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.ws;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
