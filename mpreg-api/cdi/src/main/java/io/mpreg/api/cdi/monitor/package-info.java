/**
 * The monitors of an application, which it reads itself and reports to its node. The extension and
 * the outbox use it. Start at {@link io.mpreg.api.cdi.monitor.MonitorLoop}.
 */
@NullMarked
package io.mpreg.api.cdi.monitor;

import org.jspecify.annotations.NullMarked;
