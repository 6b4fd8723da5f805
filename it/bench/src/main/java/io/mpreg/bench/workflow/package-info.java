/**
 * The workload {@code workflow}: the rate of sagas, and the cost of waiting requests and kept
 * results. Start at {@link io.mpreg.bench.workflow.WorkflowWorkload}.
 */
@NullMarked
package io.mpreg.bench.workflow;

import org.jspecify.annotations.NullMarked;
