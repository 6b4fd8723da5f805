/**
 * The JSON form of a federation's plan. The node and the remote client share it. Start at {@link
 * io.mpreg.wire.federation.PlanForm}.
 */
@NullMarked
package io.mpreg.wire.federation;

import org.jspecify.annotations.NullMarked;
