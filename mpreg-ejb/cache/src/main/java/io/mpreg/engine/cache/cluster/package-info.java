/**
 * Invalidation, replication and repair between nodes. The engine uses them if it is given peers,
 * which only the tests do at present. Start at {@link io.mpreg.engine.cache.cluster.PeerCluster}.
 */
@NullMarked
package io.mpreg.engine.cache.cluster;

import org.jspecify.annotations.NullMarked;
