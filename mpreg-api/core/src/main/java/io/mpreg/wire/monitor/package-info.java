/**
 * The operations of the monitor, and the forms of its values. The node, REST and the remote client
 * share them. Start at {@link io.mpreg.wire.monitor.MonitorForms}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.wire.monitor;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
