/**
 * The check of deployments against the calls that open workflows have still to make. The workflows
 * note those calls, and the node's alerts ask for the ones that no longer fit. Start with {@link
 * io.mpreg.engine.rpc.fit.WorkflowFit}.
 */
@NullMarked
package io.mpreg.engine.rpc.fit;

import org.jspecify.annotations.NullMarked;
