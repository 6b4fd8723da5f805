/**
 * Queue operations and consumers over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.queue.RemoteQueues}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.queue;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
