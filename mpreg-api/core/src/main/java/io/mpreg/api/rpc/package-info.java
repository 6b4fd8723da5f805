/**
 * Functions, calls and graphs of calls. Used by applications. Start at {@link
 * io.mpreg.api.rpc.RpcClient}.
 */
@NullMarked
package io.mpreg.api.rpc;

import org.jspecify.annotations.NullMarked;
