/**
 * Queue operations and consumers over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.queue.RemoteQueues}.
 */
@NullMarked
package io.mpreg.client.queue;

import org.jspecify.annotations.NullMarked;
