/**
 * The operations on routes and routing policies. The node, REST and the remote client share them.
 * Start at {@link io.mpreg.wire.route.RouteForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.route;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
