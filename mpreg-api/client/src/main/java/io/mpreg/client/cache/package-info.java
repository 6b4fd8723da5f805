/**
 * Cache regions over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.cache.RemoteCache}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.cache;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
