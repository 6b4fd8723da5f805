/**
 * The settings and ports of RPC. The node supplies them, and all RPC packages read them. Start at
 * {@link io.mpreg.engine.rpc.spi.RpcSettings}.
 */
@NullMarked
package io.mpreg.engine.rpc.spi;

import org.jspecify.annotations.NullMarked;
