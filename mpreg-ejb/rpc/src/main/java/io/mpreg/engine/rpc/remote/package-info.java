/**
 * The questions about the requests of other nodes, their answers, and the replicated store of
 * workflows with the way to its leader. A clustered node and its search among single stores use
 * them. Start at {@link io.mpreg.engine.rpc.remote.LeaderRoute}.
 */
@NullMarked
package io.mpreg.engine.rpc.remote;

import org.jspecify.annotations.NullMarked;
