/**
 * The operations on the replicas of queues. The node, REST and the remote client share them. Start
 * at {@link io.mpreg.wire.replica.ReplicaForms}.
 */
@NullMarked
package io.mpreg.wire.replica;

import org.jspecify.annotations.NullMarked;
