package io.mpreg.engine.schedule;

import io.mpreg.engine.SettingRanges;
import io.mpreg.engine.time.MessageSeries;
import java.time.Duration;

/**
 * The limits of schedules.
 *
 * @param maxSchedules {@code mpreg.schedule.max-schedules}: the limit of schedules in the cluster,
 *     checked by the node that gets the request
 * @param missedAfter {@code mpreg.schedule.missed-after}: the delay after which an unsent due time
 *     counts as missed. See {@code docs/how-to/schedules.md#missed-times}.
 */
public record ScheduleSettings(int maxSchedules, Duration missedAfter) {

    /** The highest limit, so that a queue can remember the series of every schedule. */
    public static final int MOST_SCHEDULES = MessageSeries.MAX_PER_RECEIVER;

    public ScheduleSettings {
        SettingRanges.between("maxSchedules", maxSchedules, 0, MOST_SCHEDULES);
        SettingRanges.positive("missedAfter", missedAfter);
    }

    public static ScheduleSettings defaults() {
        return new ScheduleSettings(20_000, Duration.ofMinutes(1));
    }
}
