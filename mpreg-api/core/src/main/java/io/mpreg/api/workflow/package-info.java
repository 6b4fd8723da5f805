/**
 * The parts that make a graph of calls a workflow: retries, compensations, and the state of a
 * submitted request. Application developers and operators use them through {@code RpcClient}. Start
 * at {@link io.mpreg.api.workflow.WorkflowState}.
 */
@NullMarked
package io.mpreg.api.workflow;

import org.jspecify.annotations.NullMarked;
