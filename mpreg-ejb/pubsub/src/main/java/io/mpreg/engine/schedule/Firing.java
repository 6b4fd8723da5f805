package io.mpreg.engine.schedule;

import io.mpreg.api.MpregException;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.engine.time.Deadlines;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One schedule at the leader: the choice of its next due time, and the effect of each outcome on
 * its position. One due time is under way at a time. Times are those of the wall clock, in
 * milliseconds.
 *
 * <p><b>Threads.</b> Confined to the loop of its {@link ScheduleRunner}.
 */
final class Firing {

    private static final long FIRST_RETRY = 100;
    private static final int MAX_DOUBLINGS = 5;

    /** The failures in a row that are reported; fewer are usual when a queue moves. */
    private static final int REPORTED_FAILURES = 3;

    /** The limit for counting the missed times of one outage, each of which costs a search. */
    private static final int MAX_COUNTED = 1_000;

    private static final String AHEAD = "a clock has shown ";

    /**
     * The next thing to do.
     *
     * @param sends whether to send the due time {@code time}; otherwise the schedule waits until
     *     then
     */
    record Step(boolean sends, long time) {
        /** Waits for an outcome, a commit or a change. */
        static final Step IDLE = new Step(false, Deadlines.NEVER);
    }

    private final long missedAfter;
    private final ScheduleCounts counts;
    private StoredSchedule schedule;
    private @Nullable Timetable timetable;
    private Position position;

    /** The position in the registry; null while that has none of this schedule. */
    private @Nullable Position committed;

    private boolean sending;
    private int failures;

    Firing(
            StoredSchedule schedule,
            Optional<Position> found,
            long now,
            long missedAfter,
            ScheduleCounts counts) {
        this.schedule = schedule;
        this.missedAfter = missedAfter;
        this.counts = counts;
        this.position = Position.of(schedule, found, now);
        found.ifPresent(this::committed);
        report(position.failure());
    }

    StoredSchedule schedule() {
        return schedule;
    }

    Position position() {
        return position;
    }

    boolean isCommitted() {
        return position.equals(committed);
    }

    /** Takes a changed definition with the same serial. */
    void redefine(StoredSchedule changed, long now) {
        schedule = changed;
        timetable = null;
        failures = 0;
        position = Position.of(changed, Optional.of(position), now);
        report("");
    }

    /** Takes the position that the registry has, which an import may have moved on. */
    void committed(Position stored) {
        if (stored.serial() == schedule.serial()) {
            committed = stored;
            position = position.atLeast(stored);
        }
    }

    /**
     * Decides the next step. After one that sends, {@link #sent} or {@link #failed} must follow.
     */
    Step next(long now) {
        if (sending || schedule.paused()) {
            return Step.IDLE;
        }
        if (position.isAhead(now)) {
            report(
                    AHEAD
                            + Instant.ofEpochMilli(position.through())
                            + ", and nothing is due until then. Correct the clocks; to go on from the present time, pause and resume the schedule");
            return new Step(false, position.through() - Position.SLACK);
        } else if (position.failure().startsWith(AHEAD)) {
            report("");
        }
        Timetable times;
        try {
            times = timetable = timetable == null ? Timetable.of(schedule) : timetable;
        } catch (MpregException e) {
            report(e.code().id() + " " + e.getMessage());
            return Step.IDLE;
        }
        long due = times.next(position.through());
        if (now - due > missedAfter && schedule.spec().missed() != MissedPolicy.ALL) {
            passMissed(times, due, now);
            due = times.next(position.through());
        }
        if (due > now) {
            return new Step(false, due);
        }
        sending = isNearCommitted(due);
        return sending ? new Step(true, due) : Step.IDLE;
    }

    /* Once the oldest due time is missed, the policy applies to the whole outage. */
    private void passMissed(Timetable times, long oldest, long now) {
        MissedPolicy policy = schedule.spec().missed();

        long latest = times.latest(oldest, now);
        long through =
                policy == MissedPolicy.SKIP && now - latest > missedAfter ? latest : latest - 1;
        if (through >= oldest) {
            counts.missed.add(times.count(position.through(), through, MAX_COUNTED));
            counts.warn(
                    schedule.name(),
                    "has missed its due times from "
                            + Instant.ofEpochMilli(oldest)
                            + " to "
                            + Instant.ofEpochMilli(latest)
                            + (through < latest ? ", and sends only the last" : "")
                            + " (missed="
                            + policy
                            + ")");
            position = position.passed(through);
        }
    }

    /*
     * The receivers drop every id below the highest that they have seen. If a leader with a wrong
     * clock could send far beyond the committed position, its successor would send in vain, and not
     * know it. This also bounds what a successor repeats.
     */
    private boolean isNearCommitted(long due) {
        return committed != null
                && committed.epoch() == position.epoch()
                && (committed.through() == position.through()
                        || due - committed.through() <= Position.SLACK);
    }

    /** Takes the outcome of a due time in a series. */
    void sent(long series, long due, ScheduleSender.Outcome outcome, long now) {
        sending = false;
        failures = 0;
        if (outcome == ScheduleSender.Outcome.SENT) {
            counts.fired.increment();
            counts.late.record(TimeUnit.MILLISECONDS.toNanos(Math.max(0, now - due)));
        } else if (outcome == ScheduleSender.Outcome.SKIPPED) {
            counts.skipped.increment();
        }
        if (series == position.series()) {
            position =
                    outcome == ScheduleSender.Outcome.SKIPPED
                            ? position.passed(due)
                            : position.sent(due);
        }
        report("");
    }

    /** Takes the failure of a send, and returns the time of the next attempt. */
    long failed(MpregException cause, long now) {
        sending = false;
        failures = Math.min(failures + 1, MAX_DOUBLINGS + 1);
        String code = cause.code().id();
        // The texts of one cause differ in their figures, and each new one would cost a commit.
        if (failures >= REPORTED_FAILURES
                && !schedule.paused()
                && !position.failure().startsWith(code)) {
            report(code + " " + cause.getMessage());
        }
        return now + (FIRST_RETRY << (failures - 1));
    }

    private void report(String failure) {
        if (!failure.equals(position.failure())) {
            position = position.withFailure(failure);
        }
        if (failure.isEmpty()) {
            counts.failing.remove(schedule.name());
        } else if (counts.failing.add(schedule.name())) {
            counts.warn(schedule.name(), "cannot send: " + failure);
        }
    }
}
