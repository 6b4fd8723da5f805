package io.mpreg.api.monitor;

import io.mpreg.api.MpregRequestException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The state that an {@link ApplicationMonitor} reports.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#BAD_REQUEST} for values beyond the rules below.
 *
 * @param status {@code DEGRADED} raises a warning, and {@code CRITICAL} a critical alert; {@code
 *     UNAVAILABLE} is not allowed
 * @param message the cause, for operators; it is cut after 500 characters
 * @param values at most 50 finite numbers, whose names have 1 to 100 of the characters {@code A-Z
 *     a-z 0-9 _ . -}
 * @since 0.3
 */
public record MonitorReading(HealthStatus status, String message, Map<String, Double> values) {

    private static final int MAX_VALUES = 50;
    private static final int MAX_MESSAGE = 500;
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,100}");

    public MonitorReading {
        if (status == HealthStatus.UNAVAILABLE) {
            throw MpregRequestException.field("status", "it must be HEALTHY, DEGRADED or CRITICAL");
        }
        if (values.size() > MAX_VALUES) {
            throw MpregRequestException.field(
                    "values", "a reading has at most " + MAX_VALUES + ", not " + values.size());
        }
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        values.forEach(MonitorReading::check);
        if (message.codePointCount(0, message.length()) > MAX_MESSAGE) {
            message = message.substring(0, message.offsetByCodePoints(0, MAX_MESSAGE));
        }
    }

    private static void check(String name, double value) {
        if (!NAME.matcher(name).matches()) {
            throw MpregRequestException.field(
                    "values", "a name must have 1 to 100 of the characters A-Z a-z 0-9 _ . -");
        }
        if (!Double.isFinite(value)) {
            throw MpregRequestException.field("values", "'" + name + "' is " + value);
        }
    }

    /** Returns a reading without a problem. */
    public static MonitorReading healthy() {
        return new MonitorReading(HealthStatus.HEALTHY, "", Map.of());
    }

    /** Returns a reading that needs attention. */
    public static MonitorReading degraded(String message) {
        return new MonitorReading(HealthStatus.DEGRADED, message, Map.of());
    }

    /** Returns a reading that needs attention now. */
    public static MonitorReading critical(String message) {
        return new MonitorReading(HealthStatus.CRITICAL, message, Map.of());
    }

    /** Returns a copy with a further value. */
    public MonitorReading with(String name, double value) {
        Map<String, Double> more = new TreeMap<>(values);
        more.put(name, value);
        return new MonitorReading(status, message, more);
    }
}
