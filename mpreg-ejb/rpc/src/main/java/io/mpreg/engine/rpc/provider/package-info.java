/**
 * Function providers: registration, selection, concurrency limits and invocation. A running command
 * makes its attempts through this package. Start at {@link io.mpreg.engine.rpc.provider.Provider}.
 */
@NullMarked
package io.mpreg.engine.rpc.provider;

import org.jspecify.annotations.NullMarked;
