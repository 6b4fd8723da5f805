/**
 * The links to neighbouring clusters: handshake, frames, credit and heartbeats. The active gateway
 * uses them, on the link loop. Start at {@link io.mpreg.engine.federation.link.LinkTable}.
 */
@NullMarked
package io.mpreg.engine.federation.link;

import org.jspecify.annotations.NullMarked;
