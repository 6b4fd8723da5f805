/**
 * The schedules that an application declares by annotation, and their announcement to its node.
 * Used by the served methods, not by applications. Start at {@link
 * io.mpreg.api.cdi.schedule.DeclaredSchedule}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.schedule;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
