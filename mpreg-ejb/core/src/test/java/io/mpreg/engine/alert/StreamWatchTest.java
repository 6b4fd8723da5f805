package io.mpreg.engine.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.monitor.Alert;
import io.mpreg.api.stream.StreamInfo;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamWatchTest {
    private final VirtualTime time = new VirtualTime();
    private final Alerts alerts =
            new Alerts(AlertSettings.defaults(), "n", time, new UlidSource(time, () -> 1));
    private final StreamWatch watch = new StreamWatch("s");
    private List<String> files = List.of();
    private Map<String, Long> missedHere = Map.of();

    @BeforeEach
    void watch() {
        alerts.watch(readings -> watch.measure(stream(9, 0), missedHere, time.nanos(), readings));
    }

    private StreamInfo stream(long next, long lag) {
        return new StreamInfo(0, next, 0, List.of(new StreamInfo.Group("g", 0, lag, 500)), files);
    }

    private List<String> after(Duration wait) {
        time.advance(wait);
        alerts.evaluate();
        return alerts.active().stream().map(Alert::message).toList();
    }

    @Test
    void onlyRecentMissesRaiseAnAlertWhichNamesTheGroups() {
        assertThat(after(Duration.ZERO)).isEmpty();
        missedHere = Map.of("", 3L, "g", 4L, "well", 0L);
        assertThat(after(Duration.ZERO))
                .singleElement()
                .asString()
                .contains("stream 's'", " 7 ", ": the default group, 'g' (since");
        after(Duration.ofMinutes(6));
        assertThat(after(Duration.ofMinutes(1))).isEmpty();
    }

    @Test
    void damagedFilesAreNamedUntilTheyAreGone() {
        files = List.of("1", "2", "3", "4", "5", "6", "7");
        after(Duration.ZERO);
        assertThat(after(Duration.ofDays(1)))
                .singleElement()
                .asString()
                .contains("is 7: '1', '2', '3', '4', '5' and 2 more");
        files = List.of();
        after(Duration.ZERO);
        assertThat(after(Duration.ofMinutes(1))).isEmpty();
    }

    @Test
    void aGroupStandsStillWhileItHasALagAndSettlesNothing() {
        long second = Duration.ofSeconds(1).toNanos();
        watch.standstill(stream(10, 0), 0);
        assertThat(watch.standstill(stream(11, 1), 50 * second)).isZero();
        assertThat(watch.standstill(stream(15, 5), 70 * second)).isEqualTo(20);
        assertThat(watch.standstill(stream(16, 5), 80 * second)).isZero();
    }
}
