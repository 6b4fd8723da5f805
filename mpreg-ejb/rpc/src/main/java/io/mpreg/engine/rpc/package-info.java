/**
 * The facade of RPC: functions, and requests that call them singly or as a graph. The node
 * assembles it and gives each client its own view. Start at {@link io.mpreg.engine.rpc.RpcEngine}.
 */
@NullMarked
package io.mpreg.engine.rpc;

import org.jspecify.annotations.NullMarked;
