/**
 * The operations on schedules. The node, REST and the remote client share them. Start at {@link
 * io.mpreg.wire.schedule.ScheduleForms}.
 */
@NullMarked
package io.mpreg.wire.schedule;

import org.jspecify.annotations.NullMarked;
