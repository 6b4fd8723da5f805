package io.mpreg.engine.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stored forms of a schedule and its position, which later releases must read. */
class ScheduleFormatTest {

    @Test
    void aScheduleIsStoredAsJson() {
        ScheduleSpec spec =
                ScheduleSpec.of("nightly")
                        .cron("@daily")
                        .queue("reports")
                        .payload(Payload.json("1"));
        StoredSchedule schedule =
                StoredSchedule.create(spec, Caller.local("shop"), Optional.of("shop"), 7, 1_000);
        byte[] stored =
                """
                {"spec":{"name":"nightly","cron":"@daily","zone":"UTC","queue":"reports",\
                "payload":{"content":{"type":"application/json","bytes":"MQ=="}},\
                "missed":"ONCE","overlap":"ALLOW"},\
                "author":{"application":"shop","principal":"","roles":[],"origin":"LOCAL"},\
                "application":"shop","undeclared":false,"paused":false,\
                "serial":7,"origin":1000,"since":1000,"changed":1000}"""
                        .getBytes(StandardCharsets.UTF_8);

        assertThat(StoredSchedule.of(Definition.provisional(1, stored))).isEqualTo(schedule);
        assertThat(Json.message(schedule.toBytes())).isEqualTo(Json.message(stored));
    }

    @Test
    void aPositionIsARecordOfAVersionAndItsNumbers() {
        Position position = new Position(7, 1, 2, 300, 4, "x");
        byte[] stored = HexFormat.of().parseHex("0100898080000107" + "0102ac02040178");

        assertThat(position.toBytes()).isEqualTo(stored);
        assertThat(Position.of(stored)).isEqualTo(position);
    }
}
