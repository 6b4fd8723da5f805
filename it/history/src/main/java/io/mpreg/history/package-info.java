/**
 * Recorded histories of concurrent operations, and their checks. The engine's simulations and the
 * fault rig use them. Start at {@link io.mpreg.history.DeliveryAudit} for messages, at {@link
 * io.mpreg.history.StreamAudit} for offsets, at {@link io.mpreg.history.LockAudit} and {@link
 * io.mpreg.history.CounterAudit} for locks and counters, at {@link io.mpreg.history.ScheduleAudit}
 * for schedules, at {@link io.mpreg.history.SagaAudit} for sagas, and at {@link
 * io.mpreg.history.Linearizability} for other objects.
 */
@NullMarked
package io.mpreg.history;

import org.jspecify.annotations.NullMarked;
