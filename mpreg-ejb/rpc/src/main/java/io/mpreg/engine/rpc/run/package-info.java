/**
 * Request execution: admission, attempts, timeouts, progress and results. The RPC client, durable
 * calls and topic triggers start their requests here. Start at {@link
 * io.mpreg.engine.rpc.run.CommandRun}.
 */
@NullMarked
package io.mpreg.engine.rpc.run;

import org.jspecify.annotations.NullMarked;
