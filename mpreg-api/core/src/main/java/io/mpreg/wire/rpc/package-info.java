/**
 * The JSON forms of RPC requests and results, in frames and in storage. The client and the node
 * share them; they are not for applications. Start at {@link io.mpreg.wire.rpc.RpcForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.rpc;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
