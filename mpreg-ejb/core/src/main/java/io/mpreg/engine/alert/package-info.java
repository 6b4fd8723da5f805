/**
 * Alerts: thresholds, hysteresis and their sentences. The monitor owns them, and the node supplies
 * the readings. Start at {@link io.mpreg.engine.alert.Alerts}.
 */
@NullMarked
package io.mpreg.engine.alert;

import org.jspecify.annotations.NullMarked;
