/**
 * The monitoring, routing, cluster and circuit breaker operations of the client protocol. Sessions
 * dispatch to them. Start at {@link io.mpreg.engine.session.admin.MonitorOperations}.
 */
@NullMarked
package io.mpreg.engine.session.admin;

import org.jspecify.annotations.NullMarked;
