/**
 * The operations on schedules. The node, REST and the remote client share them. Start at {@link
 * io.mpreg.wire.schedule.ScheduleForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.schedule;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
