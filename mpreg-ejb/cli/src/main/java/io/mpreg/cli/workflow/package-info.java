/**
 * The commands of submitted requests. {@code Main} lists them; start at {@link
 * io.mpreg.cli.workflow.WorkflowCommands}.
 */
@NullMarked
package io.mpreg.cli.workflow;

import org.jspecify.annotations.NullMarked;
