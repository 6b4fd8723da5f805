package io.mpreg.config;

import io.mpreg.engine.alert.AlertSettings;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.text.ListText;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The keys of alerts. */
final class AlertKeys {

    private static final String PREFIX = "mpreg.monitor.alert.";
    private static final Duration YEAR = Duration.ofDays(365);

    private AlertKeys() {}

    static AlertSettings read(ConfigReader keys) {
        AlertSettings preset = AlertSettings.defaults();
        Map<AlertType, AlertSettings.Thresholds> changed = new EnumMap<>(AlertType.class);
        for (AlertType type : AlertType.values()) {
            String key = PREFIX + type.label().replace('_', '-');
            keys.optional(
                            key,
                            "off, or the threshold of a warning and, if wanted, a higher critical one, such as "
                                    + example(type.unit()),
                            text -> thresholds(type.unit(), text))
                    .filter(given -> !given.equals(preset.of(type)))
                    .ifPresent(given -> changed.put(type, given));
            keys.showDefault(
                    key,
                    shown(type.unit(), preset.of(type).warning())
                            + ", "
                            + shown(type.unit(), preset.of(type).critical()));
        }
        return new AlertSettings(
                changed,
                keys.convert(
                        PREFIX + "hysteresis",
                        preset.hysteresis(),
                        "a share below 100%, such as 10% or 0.1",
                        AlertKeys::hysteresis),
                keys.duration(PREFIX + "clear-after", preset.clearAfter(), Duration.ZERO, YEAR),
                keys.duration(
                        PREFIX + "forget-members", preset.forgetMembers(), Duration.ZERO, YEAR));
    }

    private static String example(AlertType.Unit unit) {
        return switch (unit) {
            case SECONDS -> "30s, 5m";
            case SHARE -> "80%, 95%";
            case COUNT -> "1, 100";
        };
    }

    private static AlertSettings.Thresholds thresholds(AlertType.Unit unit, String text) {
        List<String> parts = ValueParser.some(ListText.of(text).entries());
        double warning = threshold(unit, parts.get(0));
        double critical = parts.size() > 1 ? threshold(unit, parts.get(1)) : AlertSettings.OFF;
        if (parts.size() > 2
                || text.startsWith(",")
                || warning <= 0
                || critical <= 0
                || (warning != AlertSettings.OFF && critical < warning)) {
            throw new IllegalArgumentException(text);
        }
        return new AlertSettings.Thresholds(warning, critical);
    }

    private static double threshold(AlertType.Unit unit, String text) {
        if (text.equalsIgnoreCase("off")) {
            return AlertSettings.OFF;
        }
        return switch (unit) {
            case SECONDS -> DurationText.of(text).toNanos() / 1e9;
            case SHARE -> share(text);
            case COUNT -> Integer.parseInt(text);
        };
    }

    private static double hysteresis(String text) {
        double share = share(text);
        if (share == 1) {
            throw new IllegalArgumentException(text);
        }
        return share;
    }

    private static double share(String text) {
        return ValueParser.fraction(
                text.endsWith("%")
                        ? Double.toString(
                                Double.parseDouble(text.substring(0, text.length() - 1)) / 100)
                        : text);
    }

    private static String shown(AlertType.Unit unit, double threshold) {
        if (threshold == AlertSettings.OFF) {
            return "off";
        }
        return switch (unit) {
            case SECONDS -> Math.round(threshold) + "s";
            case SHARE -> Math.round(100 * threshold) + "%";
            case COUNT -> Long.toString(Math.round(threshold));
        };
    }
}
