/**
 * The course of submitted requests: their stored facts, and the calls, waits and compensations that
 * follow from those. The package {@code durable} uses it. Start at {@link
 * io.mpreg.engine.rpc.workflow.Workflows}, and then at {@code Workflow}.
 */
@NullMarked
package io.mpreg.engine.rpc.workflow;

import org.jspecify.annotations.NullMarked;
