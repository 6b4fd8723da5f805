/**
 * Events, timelines, meters and the health of a node. Every system records its events here, and the
 * monitor API reads them. Start at {@link io.mpreg.engine.monitor.NodeMonitor}.
 */
@NullMarked
package io.mpreg.engine.monitor;

import org.jspecify.annotations.NullMarked;
