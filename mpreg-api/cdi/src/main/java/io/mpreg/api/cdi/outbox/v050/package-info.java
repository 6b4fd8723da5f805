/**
 * The rule of 0.5.0 for outbox rows, which only the node that took a row can recognise. The relay
 * uses it for rows that an earlier release has written, and while its cluster has a node of 0.5.0.
 * Start at {@link io.mpreg.api.cdi.outbox.v050.ParkingRule}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.outbox.v050;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
