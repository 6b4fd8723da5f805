/**
 * An application with a workflow in stages. {@code StagesIT} deploys it. Start at {@link
 * io.mpreg.it.probe.stages.Deliveries}.
 */
@NullMarked
package io.mpreg.it.probe.stages;

import org.jspecify.annotations.NullMarked;
