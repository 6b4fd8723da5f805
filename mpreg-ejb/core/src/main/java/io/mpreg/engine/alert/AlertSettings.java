package io.mpreg.engine.alert;

import java.time.Duration;
import java.util.Map;

/**
 * The thresholds of alerts.
 *
 * @param thresholds the thresholds that differ from the defaults
 * @param hysteresis {@code mpreg.monitor.alert.hysteresis}: the share by which a value must fall
 *     below a threshold to lower its alert
 * @param clearAfter {@code mpreg.monitor.alert.clear-after}: how long a value must stay low before
 *     its alert is lowered
 * @param forgetMembers {@code mpreg.monitor.alert.forget-members}: the time after which the alert
 *     for a missing member ends, unless the cluster forgets the member earlier
 */
public record AlertSettings(
        Map<AlertType, Thresholds> thresholds,
        double hysteresis,
        Duration clearAfter,
        Duration forgetMembers) {

    /** A threshold that no value reaches. */
    public static final double OFF = Double.MAX_VALUE;

    /**
     * The values at which an alert is raised.
     *
     * @param warning the threshold of a warning
     * @param critical the threshold of a critical alert; it takes precedence
     */
    public record Thresholds(double warning, double critical) {}

    public AlertSettings {
        thresholds = Map.copyOf(thresholds);
    }

    public static AlertSettings defaults() {
        return new AlertSettings(Map.of(), 0.1, Duration.ofSeconds(10), Duration.ofHours(24));
    }

    public Thresholds of(AlertType type) {
        return thresholds.getOrDefault(type, new Thresholds(type.warning, type.critical));
    }
}
