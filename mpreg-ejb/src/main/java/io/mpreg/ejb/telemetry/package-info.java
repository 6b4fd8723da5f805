/**
 * Spans and metrics for OpenTelemetry, where the server has MicroProfile Telemetry. The node's bean
 * starts them. Start at {@link io.mpreg.ejb.telemetry.Telemetry}, the only class that is loaded
 * without OpenTelemetry.
 */
@NullMarked
package io.mpreg.ejb.telemetry;

import org.jspecify.annotations.NullMarked;
