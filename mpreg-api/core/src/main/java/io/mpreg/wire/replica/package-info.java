/**
 * The operations on the replicas of queues. The node, REST and the remote client share them. Start
 * at {@link io.mpreg.wire.replica.ReplicaForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.replica;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
