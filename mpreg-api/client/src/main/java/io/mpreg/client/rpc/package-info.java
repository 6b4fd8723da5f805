/**
 * Calls and providers over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.rpc.RemoteRpc}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.rpc;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
