/**
 * Groups of replicas that agree on a log, and their placement in the cluster. Replicated queues run
 * their state machine on them. Start at {@link io.mpreg.engine.consensus.ConsensusGroups}.
 */
@NullMarked
package io.mpreg.engine.consensus;

import org.jspecify.annotations.NullMarked;
