/**
 * The operations of the monitor, and the forms of its values. The node, REST and the remote client
 * share them. Start at {@link io.mpreg.wire.monitor.MonitorForms}.
 */
@NullMarked
package io.mpreg.wire.monitor;

import org.jspecify.annotations.NullMarked;
