/**
 * RPC between the nodes of a cluster: functions in the catalog, attempts at remote providers, and
 * the choice of the route to the workflows of other nodes. Only a clustered node creates it. Start
 * at {@link io.mpreg.engine.rpc.cluster.ClusterRpc}.
 */
@NullMarked
package io.mpreg.engine.rpc.cluster;

import org.jspecify.annotations.NullMarked;
