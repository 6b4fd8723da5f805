/**
 * Routing policies and explanations of routes. Application developers and operators use them. Start
 * at {@link io.mpreg.api.route.RoutingClient}.
 */
@NullMarked
package io.mpreg.api.route;

import org.jspecify.annotations.NullMarked;
