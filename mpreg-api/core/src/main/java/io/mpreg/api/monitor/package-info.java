/**
 * Timelines, health and metrics of a node. Used by applications and operators' tools. Start at
 * {@link io.mpreg.api.monitor.MonitorClient}.
 */
@NullMarked
package io.mpreg.api.monitor;

import org.jspecify.annotations.NullMarked;
