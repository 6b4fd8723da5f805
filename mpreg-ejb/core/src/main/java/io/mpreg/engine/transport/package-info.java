/**
 * Outbound buffering, framing and health tracking for any connection. Sessions use it, but it does
 * not depend on them. Start at {@link io.mpreg.engine.transport.Outbox}.
 */
@NullMarked
package io.mpreg.engine.transport;

import org.jspecify.annotations.NullMarked;
