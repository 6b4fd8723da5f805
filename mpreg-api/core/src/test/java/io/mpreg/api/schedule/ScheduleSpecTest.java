package io.mpreg.api.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.wire.schedule.ScheduleForms;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScheduleSpecTest {

    private static final ScheduleSpec BARE = ScheduleSpec.of("nightly");
    private static final ScheduleSpec DAILY = BARE.cron("@daily").queue("reports");

    @Test
    void aSpecThatCannotActIsRefusedByItsField() {
        refused("schedule", ScheduleSpec.of("a b").cron("@daily").queue("reports"));
        refused("cron", BARE.queue("reports"));
        refused("cron", DAILY.every(Duration.ofHours(1)));
        refused("cron", DAILY.cron("0 0 30 2 *"));
        refused("zone", DAILY.zone("Mars/Olympus"));
        refused("everyMs", BARE.queue("reports").every(Duration.ofMillis(99)));
        refused("everyMs", BARE.queue("reports").every(Duration.ofSeconds(Long.MAX_VALUE)));
        refused("zone", BARE.queue("reports").every(Duration.ofDays(1)).zone("Europe/Berlin"));
        refused("queue", BARE.cron("@daily"));
        refused("queue", DAILY.topic("ticks"));
        refused("queue", DAILY.queue(""));
        refused("topic", BARE.cron("@daily").topic("ticks.#"));
        refused("overlap", BARE.cron("@daily").topic("ticks").overlap(OverlapPolicy.SKIP));
        refused("overlap", DAILY.missed(MissedPolicy.ALL).overlap(OverlapPolicy.SKIP));
    }

    @Test
    void aListedScheduleKeepsAllItsFields() {
        ScheduleInfo info =
                new ScheduleInfo(
                        DAILY.zone("Europe/Berlin")
                                .payload(Payload.json("{\"full\":true}"))
                                .missed(MissedPolicy.SKIP)
                                .overlap(OverlapPolicy.SKIP),
                        Optional.empty(),
                        Optional.of(Instant.parse("2027-01-01T00:00:00Z")),
                        true,
                        Optional.of("shop"),
                        true,
                        Optional.of("the queue is full"));

        assertThat(ScheduleForms.INFO.fromBytes(ScheduleForms.INFO.toBytes(info))).isEqualTo(info);
    }

    private static void refused(String field, ScheduleSpec spec) {
        assertThatExceptionOfType(MpregRequestException.class)
                .isThrownBy(spec::check)
                .satisfies(e -> assertThat(e.details()).containsEntry("field", field));
    }
}
