package io.mpreg.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.alert.AlertSettings;
import io.mpreg.engine.alert.AlertType;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlertKeysTest {

    private static ConfigReader keys(Map<String, String> values) {
        return new ConfigReader(
                key ->
                        Optional.ofNullable(
                                values.get(key.substring("mpreg.monitor.alert.".length()))));
    }

    @Test
    void thresholdsAreReadInTheUnitOfTheirType() {
        AlertSettings settings =
                AlertKeys.read(
                        keys(
                                Map.of(
                                        "latency",
                                        "250ms , 2s",
                                        "memory",
                                        "50 %,0.75",
                                        "dead-letters",
                                        "Off, 7",
                                        "queue-age",
                                        "1m",
                                        "hysteresis",
                                        "25%")));
        assertThat(settings.hysteresis()).isEqualTo(0.25);
        assertThat(settings.thresholds())
                .isEqualTo(
                        Map.of(
                                AlertType.LATENCY,
                                new AlertSettings.Thresholds(0.25, 2),
                                AlertType.MEMORY,
                                new AlertSettings.Thresholds(0.5, 0.75),
                                AlertType.DEAD_LETTERS,
                                new AlertSettings.Thresholds(AlertSettings.OFF, 7),
                                AlertType.QUEUE_AGE,
                                new AlertSettings.Thresholds(60, AlertSettings.OFF)));
    }

    @Test
    void eachBadThresholdIsNamedWithAnExample() {
        ConfigReader keys =
                keys(
                        Map.of(
                                "latency",
                                "5s, 1s",
                                "memory",
                                "80",
                                "dead-letters",
                                "0",
                                "storage",
                                "1%,2%,3%",
                                "queue-age",
                                "soon",
                                "hysteresis",
                                "1"));
        AlertKeys.read(keys);
        assertThat(keys.problems()).hasSize(6).allMatch(problem -> problem.contains("such as"));
    }
}
