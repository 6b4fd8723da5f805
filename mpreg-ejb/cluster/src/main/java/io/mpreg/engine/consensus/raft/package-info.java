/**
 * The adapter to MicroRaft, and the only package that names its classes. It is loaded with a node's
 * first replica. Start at {@link io.mpreg.engine.consensus.raft.RaftReplica}.
 */
@NullMarked
package io.mpreg.engine.consensus.raft;

import org.jspecify.annotations.NullMarked;
