/**
 * The locks and leaderships of an application, which end when it stops. Used by the injected client
 * and the served methods, not by applications. Start at {@link io.mpreg.api.cdi.lock.LeaderMethods}
 * for the annotations, and at {@link io.mpreg.api.cdi.lock.InjectedLocks} for the client.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.lock;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
