/**
 * Timelines, health, metrics and route explanations over a connection. The protocol client uses it.
 * Start at {@link io.mpreg.client.monitor.RemoteMonitor}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.client.monitor;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
