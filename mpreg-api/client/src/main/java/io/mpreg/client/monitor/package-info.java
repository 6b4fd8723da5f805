/**
 * Timelines, health, metrics and route explanations over a connection. The protocol client uses it.
 * Start at {@link io.mpreg.client.monitor.RemoteMonitor}.
 */
@NullMarked
package io.mpreg.client.monitor;

import org.jspecify.annotations.NullMarked;
