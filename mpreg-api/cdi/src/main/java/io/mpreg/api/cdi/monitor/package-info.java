/**
 * The monitors of an application, which it reads itself and reports to its node. The extension uses
 * it. Start at {@link io.mpreg.api.cdi.monitor.MonitorBeans}.
 */
@ApiStatus.Internal
@NullMarked
package io.mpreg.api.cdi.monitor;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
