/**
 * The fabric, which connects a node with the others of its cluster. The node's bean starts it if
 * the configuration names a cluster, and the endpoint hands it connections. Start at {@link
 * io.mpreg.network.fabric.Fabric}.
 */
@NullMarked
package io.mpreg.network.fabric;

import org.jspecify.annotations.NullMarked;
