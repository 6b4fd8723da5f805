package io.mpreg.engine.consensus.spi;

import java.util.Optional;

/**
 * The troubles of a node's store of replicas.
 *
 * @param damage the damage that is yet to be healed, and what that waits for
 * @param restored true if the node has started from an old copy of the store
 */
public record StoreCondition(Optional<String> damage, boolean restored) {}
