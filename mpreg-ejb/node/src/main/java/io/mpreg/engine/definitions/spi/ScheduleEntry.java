package io.mpreg.engine.definitions.spi;

import io.mpreg.api.schedule.ScheduleSpec;
import java.util.Optional;

/**
 * A schedule of a file.
 *
 * @param paused empty to leave that to the operators
 */
public record ScheduleEntry(ScheduleSpec spec, Optional<Boolean> paused) {}
