/**
 * The choice of the node that leads a client's queue. A remote client with a near queue opens its
 * links through it. Start at {@link io.mpreg.client.leader.LeaderConnector}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.leader;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
