/**
 * The operations of locks and counters, and the renewal of leases. The remote client and the node
 * use it. Start at {@link io.mpreg.wire.lock.LockForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.lock;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
