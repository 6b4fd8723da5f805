/**
 * The exported metrics: their names, types, units and labels, and their Prometheus text. The
 * systems report into it, and Prometheus, MicroProfile Metrics, OpenTelemetry and JMX read from it.
 * Start at {@link io.mpreg.engine.metric.Metrics}.
 */
@NullMarked
package io.mpreg.engine.metric;

import org.jspecify.annotations.NullMarked;
