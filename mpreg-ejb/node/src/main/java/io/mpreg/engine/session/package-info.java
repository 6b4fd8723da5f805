/**
 * Client sessions: the node's side of the client protocol. The node and the WebSocket endpoints
 * open sessions here; the subpackages implement the operations. Start at {@link
 * io.mpreg.engine.session.Sessions}.
 */
@NullMarked
package io.mpreg.engine.session;

import org.jspecify.annotations.NullMarked;
