/**
 * The judgement whether an application's startup code waits for one of its receivers. The start
 * gate asks for it, and the injected client reports what it sends. Start with {@link
 * io.mpreg.api.cdi.startup.StartupCode}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.startup;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
