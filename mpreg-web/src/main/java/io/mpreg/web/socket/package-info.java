/**
 * Server-side WebSockets, over the container's API or over Open Liberty's upgraded streams.
 * Endpoints connect them to a frame receiver of their choice. Start at {@link
 * io.mpreg.web.socket.ContainerChannel}.
 */
@NullMarked
package io.mpreg.web.socket;

import org.jspecify.annotations.NullMarked;
