/**
 * The rules of workflows in a cluster that still has nodes of 0.5.0. The node's RPC client, its
 * submissions and the peers of its workflows use them, and they go when such a cluster is no longer
 * supported. Start at {@link io.mpreg.engine.rpc.v050.OlderKeepers}.
 */
@NullMarked
package io.mpreg.engine.rpc.v050;

import org.jspecify.annotations.NullMarked;
