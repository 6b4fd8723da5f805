/**
 * Schedules over a connection. {@link io.mpreg.client.ProtocolClient} uses them. Start at {@link
 * io.mpreg.client.schedule.RemoteSchedules}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.schedule;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
