/**
 * The reports of an application to its node. The injected client and the adapters use it. Start at
 * {@link io.mpreg.client.report.MonitorLoop}.
 */
@NullMarked
package io.mpreg.client.report;

import org.jspecify.annotations.NullMarked;
