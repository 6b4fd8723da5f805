/**
 * Calls and providers over a connection. The protocol client uses it. Start at {@link
 * io.mpreg.client.rpc.RemoteRpc}.
 */
@NullMarked
package io.mpreg.client.rpc;

import org.jspecify.annotations.NullMarked;
