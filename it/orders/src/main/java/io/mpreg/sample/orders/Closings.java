package io.mpreg.sample.orders;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the nightly job.
 *
 * @param next the time of its next run
 * @param latest the results of its newest runs
 */
public record Closings(Optional<Instant> next, List<ClosedDay> latest) {}
