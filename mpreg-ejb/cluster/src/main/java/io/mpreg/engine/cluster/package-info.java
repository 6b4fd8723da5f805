/**
 * A node's part in a cluster: the members, frames and requests between them, and the catalog of who
 * has what. Pub/sub and RPC reach other nodes through it. Start at {@link
 * io.mpreg.engine.cluster.Cluster}.
 */
@NullMarked
package io.mpreg.engine.cluster;

import org.jspecify.annotations.NullMarked;
