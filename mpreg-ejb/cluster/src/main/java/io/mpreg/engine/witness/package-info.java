/**
 * The casting vote, with which either node of a pair can go on alone after it has won a row in a
 * database. The node opens it, and the replicas and the cache reach it through {@code
 * Cluster.witness()}. Start reading at {@code VoteState}, the protocol, and then {@code
 * CastingVote}, which drives it.
 */
@NullMarked
package io.mpreg.engine.witness;

import org.jspecify.annotations.NullMarked;
