/**
 * Locks and counters over a connection. The remote client uses it. Start at {@link
 * io.mpreg.client.lock.RemoteLeases}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.lock;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
