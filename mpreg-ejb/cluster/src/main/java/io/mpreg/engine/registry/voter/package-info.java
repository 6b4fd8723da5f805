/**
 * The registry on its voters: the state machine, and the leader's leases and choice of voters. Only
 * the nodes that vote run it. Start at {@link io.mpreg.engine.registry.voter.RegistryMachine}.
 */
@NullMarked
package io.mpreg.engine.registry.voter;

import org.jspecify.annotations.NullMarked;
