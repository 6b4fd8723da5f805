/**
 * Pub/sub across the nodes of a cluster. The exchange creates it when its node has a cluster. Start
 * at {@link io.mpreg.engine.pubsub.cluster.ClusterTopics}.
 */
@NullMarked
package io.mpreg.engine.pubsub.cluster;

import org.jspecify.annotations.NullMarked;
