/**
 * The client interfaces, forwarded to the current node. The extension makes them injectable;
 * applications see only the interfaces. Start at {@link io.mpreg.api.cdi.client.InjectedClient}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.client;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
