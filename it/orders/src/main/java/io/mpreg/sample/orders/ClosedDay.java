package io.mpreg.sample.orders;

/**
 * The orders of the day before a run of the nightly job.
 *
 * @param dueAt the run's due time, in milliseconds since 1970
 */
public record ClosedDay(String id, long dueAt, long orders, long cents) {}
