/**
 * Schedules: their definitions in the registry, and the service at its leader that sends one
 * message for each due time. The node's clients use them. Start at {@link
 * io.mpreg.engine.schedule.ScheduleEngine}; the rules of one schedule are in {@code Firing}.
 */
@NullMarked
package io.mpreg.engine.schedule;

import org.jspecify.annotations.NullMarked;
