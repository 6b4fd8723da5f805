/**
 * The MicroProfile Health checks, which the server calls. Start at {@link NodeHealth}.
 *
 * <p>This package is a separate jar in the EAR's library folder, the only place in an EAR where
 * WildFly finds checks. It therefore cannot use the engine or the other beans.
 */
@NullMarked
package io.mpreg.ejb.health;

import org.jspecify.annotations.NullMarked;
