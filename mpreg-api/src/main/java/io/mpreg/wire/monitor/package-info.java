/**
 * The JSON forms of the monitor's values. Sessions, the remote client and the members of a cluster
 * share them. Start at {@link io.mpreg.wire.monitor.MonitorForms}.
 */
@NullMarked
package io.mpreg.wire.monitor;

import org.jspecify.annotations.NullMarked;
