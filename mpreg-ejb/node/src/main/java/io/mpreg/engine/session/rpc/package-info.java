/**
 * The RPC operations of the client protocol, for callers and providers. Sessions dispatch to them.
 * Start at {@link io.mpreg.engine.session.rpc.CallOperations}.
 */
@NullMarked
package io.mpreg.engine.session.rpc;

import org.jspecify.annotations.NullMarked;
