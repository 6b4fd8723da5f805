/**
 * Session settings, and the services that a session needs from its node. The node's assembly
 * supplies them. Start at {@link io.mpreg.engine.session.spi.SessionClient}.
 */
@NullMarked
package io.mpreg.engine.session.spi;

import org.jspecify.annotations.NullMarked;
