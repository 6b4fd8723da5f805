/**
 * Schedules, which send one message in the whole cluster at each due time. Application developers
 * and operators use them. Start at {@link io.mpreg.api.schedule.ScheduleClient}.
 */
@NullMarked
package io.mpreg.api.schedule;

import org.jspecify.annotations.NullMarked;
