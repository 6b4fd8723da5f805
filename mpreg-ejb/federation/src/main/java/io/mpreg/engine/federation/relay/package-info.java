/**
 * The way of an envelope from any node, through the gateways, to its target. Link queues and the
 * carriers of the four systems use it. Start at {@link io.mpreg.engine.federation.relay.Relay}.
 */
@NullMarked
package io.mpreg.engine.federation.relay;

import org.jspecify.annotations.NullMarked;
