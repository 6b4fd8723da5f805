/**
 * The operations of locks and counters, and the renewal of leases. The remote client and the node
 * use it. Start at {@link io.mpreg.wire.lock.LockForms}.
 */
@NullMarked
package io.mpreg.wire.lock;

import org.jspecify.annotations.NullMarked;
