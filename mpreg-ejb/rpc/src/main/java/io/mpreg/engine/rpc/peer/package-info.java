/**
 * The terms in which the workflows of a store deal with other stores and nodes: questions, signals,
 * moves and the release level. The package {@code workflow} uses them, and {@code cluster} carries
 * them. Start at {@link io.mpreg.engine.rpc.peer.WorkflowPeers}.
 */
@NullMarked
package io.mpreg.engine.rpc.peer;

import org.jspecify.annotations.NullMarked;
