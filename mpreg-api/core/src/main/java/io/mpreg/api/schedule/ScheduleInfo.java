package io.mpreg.api.schedule;

import java.time.Instant;
import java.util.Optional;

/**
 * A schedule with its present state.
 *
 * @param spec the definition
 * @param next the next due time; in the past while the schedule is behind, empty while it is paused
 * @param last the latest due time whose message was sent
 * @param paused whether the schedule is paused
 * @param application the application that declared the schedule
 * @param undeclared whether that application has since started without declaring it; the schedule
 *     goes on until somebody removes it
 * @param failure the reason why the schedule cannot send at present
 * @since 0.3
 */
public record ScheduleInfo(
        ScheduleSpec spec,
        Optional<Instant> next,
        Optional<Instant> last,
        boolean paused,
        Optional<String> application,
        boolean undeclared,
        Optional<String> failure) {

    /** Returns the schedule's name. */
    public String name() {
        return spec.name();
    }
}
