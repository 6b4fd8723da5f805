package io.mpreg.engine.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.monitor.Alert;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlertsTest {

    private final VirtualTime time = new VirtualTime();
    private final Alerts alerts =
            new Alerts(AlertSettings.defaults(), "n", time, new UlidSource(time, () -> 1));
    private final List<String> changes = new ArrayList<>();
    private final Set<String> ids = new HashSet<>();
    private double seconds;

    @BeforeEach
    void watch() {
        alerts.watch(readings -> readings.add(AlertType.LATENCY, "rpc", seconds));
        alerts.reportTo(
                (alert, resolved) -> {
                    changes.add(resolved ? "resolved" : alert.severity().label());
                    ids.add(alert.id());
                });
    }

    private void measure(double... values) {
        for (double value : values) {
            seconds = value;
            alerts.evaluate();
            time.advance(Duration.ofSeconds(5));
        }
    }

    @Test
    void aValueThatWaversAroundItsThresholdRaisesOneAlert() {
        measure(0.99, 1, 0.95, 0.95, 0.95, 0.95, 1.1, 0.1, 0.1, 1.1, 0.1, 4.9);
        assertThat(changes).containsExactly("warning");
        assertThat(alerts.active())
                .extracting(Alert::message)
                .containsExactly(
                        "The 95th percentile of the latency of rpc is 4900 ms (since 2026-01-01T00:00:05Z)");
        assertThat(alerts.outages()).isEmpty();
    }

    @Test
    void anAlertRisesAtOnceAndFallsInStepsUnderOneId() {
        measure(1, 5, 4.6, 4.6, 4.6, 2, 2);
        assertThat(changes).containsExactly("warning", "critical");
        measure(2, 0, 0, 0);
        assertThat(changes).containsExactly("warning", "critical", "warning", "resolved");
        assertThat(ids).singleElement().asString().startsWith("mon-");
        assertThat(alerts.active()).isEmpty();
    }

    @Test
    void anAlertThatOutlastsItsFaultGivesNoRemedy() {
        Map<String, String> missing = new HashMap<>(Map.of("b", "forget it"));
        alerts.watchNamed(AlertType.MEMBER_MISSING, () -> missing);
        measure(0, 0, 0);
        assertThat(alerts.outages()).singleElement().asString().contains("10 s: forget it");
        missing.clear();
        measure(0);
        assertThat(alerts.outages())
                .singleElement()
                .asString()
                .contains("10 s: this is no longer seen");
        assertThat(changes).containsExactly("warning");
    }

    @Test
    void anAlertWithALimitEndsThoughItsFaultLasts() {
        alerts.watchDuration(AlertType.MEMBER_MISSING, () -> List.of("b"), Duration.ofSeconds(12));
        measure(0, 0, 0);
        assertThat(changes).containsExactly("warning");
        measure(0, 0, 0);
        assertThat(changes).containsExactly("warning", "resolved");
    }

    @Test
    void aLinkIsAnOutageOnlyIfItStaysDown() {
        Map<String, Boolean> links = new HashMap<>(Map.of("east", false, "west", false));
        alerts.watchLinks(() -> links);
        measure(0);
        links.put("west", true);
        measure(0);
        assertThat(alerts.outages())
                .singleElement()
                .asString()
                .startsWith("The link to cluster 'east' has been down for 5 s");
        links.remove("east");
        measure(0, 0, 0);
        assertThat(changes).containsExactly("warning", "resolved");
    }
}
