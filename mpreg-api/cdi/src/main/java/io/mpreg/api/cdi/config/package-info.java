/**
 * The settings of the injected client. Used by the extension and by the node's start-up, not by
 * applications. Start at {@link io.mpreg.api.cdi.config.ApplicationSettings}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.config;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
