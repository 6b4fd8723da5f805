/**
 * The terms in which the workflows of a store deal with other stores and nodes: questions, signals
 * and moves. The package {@code workflow} uses them, and {@code cluster} carries them. Start at
 * {@link io.mpreg.engine.rpc.peer.WorkflowPeers}.
 */
@NullMarked
package io.mpreg.engine.rpc.peer;

import org.jspecify.annotations.NullMarked;
