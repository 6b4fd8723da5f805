package io.mpreg.engine.schedule;

import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.wire.cron.Cron;
import java.time.Instant;

/** The due times of a schedule, in milliseconds since 1970. */
@FunctionalInterface
interface Timetable {

    /** Returns the first due time after a time. */
    long next(long after);

    /**
     * Returns the due times of a schedule.
     *
     * @throws io.mpreg.api.MpregRequestException if this node's Java does not know the zone
     */
    static Timetable of(StoredSchedule schedule) {
        ScheduleSpec spec = schedule.spec();
        if (spec.cron().isPresent()) {
            Cron cron = Cron.parse(spec.cron().get(), spec.zone());
            return after -> cron.next(Instant.ofEpochMilli(after)).toEpochMilli();
        }
        long every = spec.every().orElseThrow().toMillis();
        long origin = schedule.origin();
        return after -> origin + (Math.floorDiv(after - origin, every) + 1) * every;
    }

    /** Returns the latest due time up to {@code now}, given an earlier or equal one. */
    default long latest(long due, long now) {
        // By bisection, because an outage may have had millions of due times.
        long found = due;
        for (long bound = now; next(found) <= bound; ) {
            long middle = found + (bound - found) / 2;
            long candidate = next(middle);
            if (candidate <= bound) {
                found = candidate;
            } else {
                bound = middle;
            }
        }
        return found;
    }

    /** Counts the due times after one time and up to another, but not beyond a limit. */
    default int count(long after, long through, int limit) {
        int count = 0;
        for (long due = next(after); due <= through && count < limit; due = next(due)) {
            count++;
        }
        return count;
    }
}
