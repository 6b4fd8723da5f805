/**
 * Links that carry frames to a node: a plain socket, the JDK's WebSocket, or the in-process bridge.
 * The connection uses them. Start at {@link io.mpreg.client.link.Link}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.link;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
