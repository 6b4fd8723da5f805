package io.mpreg.engine.monitor;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.check;
import static io.mpreg.engine.SettingRanges.positive;

import io.mpreg.api.MpregSystem;
import io.mpreg.engine.alert.AlertSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The capacity and detail of the monitor.
 *
 * @param capacity {@code mpreg.monitor.capacity}: the number of stored events
 * @param maxBytes {@code mpreg.monitor.max-bytes}: the approximate size limit of stored events
 * @param levels {@code mpreg.monitor.level.<system>}: which events of a system are stored
 * @param sampling {@code mpreg.monitor.sampling.<system>}: the share of actions whose events are
 *     stored. All are counted.
 * @param interval {@code mpreg.monitor.interval}: the interval of rates and alerts
 * @param alerts the thresholds of alerts
 */
public record MonitorSettings(
        int capacity,
        long maxBytes,
        Map<MpregSystem, MonitorLevel> levels,
        Map<MpregSystem, Double> sampling,
        Duration interval,
        AlertSettings alerts) {

    private static final Duration MAX_INTERVAL = Duration.ofDays(365);

    public MonitorSettings {
        atLeast("capacity", capacity, 1);
        atLeast("maxBytes", maxBytes, 1);
        levels = Map.copyOf(levels);
        sampling = Map.copyOf(sampling);
        sampling.forEach(
                (system, share) ->
                        check(
                                share >= 0 && share <= 1,
                                "sampling of " + system.label(),
                                "be between 0 and 1",
                                share));
        positive("interval", interval);
        if (interval.compareTo(MAX_INTERVAL) > 0) {
            interval = MAX_INTERVAL;
        }
    }

    public static MonitorSettings defaults() {
        return new MonitorSettings(
                50_000,
                32L << 20,
                Map.of(),
                Map.of(),
                Duration.ofSeconds(5),
                AlertSettings.defaults());
    }

    /** Returns a copy with another level for one system. */
    public MonitorSettings level(MpregSystem system, MonitorLevel level) {
        Map<MpregSystem, MonitorLevel> more = new HashMap<>(levels);
        more.put(system, level);
        return new MonitorSettings(capacity, maxBytes, more, sampling, interval, alerts);
    }
}
