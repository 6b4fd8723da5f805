package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Streams as operators see them: over REST, in the metrics and in the alerts. */
@Tag("slow")
class RestStreamsTest extends RestFixture {
    @BeforeEach
    void securedNode() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.payroll", "deny all on payroll to user:vera");
        keys.put("mpreg.monitor.alert.queue-age", "20s");
        start("a");
    }

    private void stream(String queue, String retention, String... groups) {
        send(201, "PUT /queues/" + queue + " {" + retention + "}");
        for (String group : groups) {
            nodes.client("a")
                    .queues()
                    .consume(ConsumerSpec.of(queue).group(group), String.class, unused -> {})
                    .close();
        }
    }

    private void fill(String queue, int messages, int characters) {
        for (int i = 0; i < messages; i++) {
            nodes.client("a").queues().send(queue, "x".repeat(characters));
        }
    }

    @Test
    void aViewerReadsButMovesNothingAndARuleHidesAStream() {
        stream("s", "'retainMs':60000", "g");
        stream("payroll", "'retainMs':60000", "g");
        caller = VIEWER;
        get("/queues/s/stream");
        send(403, "POST /queues/s/groups/seek {'group':'g','from':'FIRST'}");
        send(403, "POST /queues/s/groups/delete {'group':'g'}");
        send(403, "GET /queues/payroll/stream");
        assertThat(scrape().toString()).contains("mpreg_stream_lag").doesNotContain("payroll");
    }

    @Test
    void theAuditSaysWhereAGroupWasMoved() {
        stream("s", "'retainMs':60000", "g");
        fill("s", 2, 1);
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger("io.mpreg.audit");
        log.setLevel(Level.INFO);
        log.setFilter(line -> !lines.add(new SimpleFormatter().formatMessage(line)));
        try {
            send(200, "POST /queues/s/groups/seek {'group':'g','from':'NEXT'}");
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("'olga'", "seekGroup", "group='g'", "offset=2");
    }

    @Test
    void theShownSettingsMakeAnEqualStream() {
        stream("s", "'retainBytes':4096");
        RestObject settings = get("/queues/s").row("settings");
        String body = Payload.json(Json.write(settings)).text();
        assertThat(send(201, "PUT /queues/copy " + body).row("settings")).isEqualTo(settings);
    }

    @Test
    void pagesThatAreFullOfPayloadsSkipNothing() {
        stream("s", "'retainMs':60000");
        fill("s", 40, 60_000);
        assertThat(get("/queues/s/stream?payload=true").rows("items")).hasSizeBetween(1, 39);
        assertThat(column("/queues/s/stream?payload=true", "offset"))
                .containsExactlyElementsOf(LongStream.range(0, 40).boxed().toList());
    }

    @Test
    void aGroupThatTheRetentionOvertakesIsCountedAndNamed() {
        stream("s", "'retainMs':1000", "slow");
        fill("s", 3, 1);
        assertThat(scrape())
                .contains(
                        "mpreg_stream_first_offset{queue=\"s\"} 0",
                        "mpreg_stream_next_offset{queue=\"s\"} 3",
                        "mpreg_stream_lag{queue=\"s\",group=\"slow\"} 3");
        pass(30_000);
        assertThat(scrape())
                .contains(
                        "mpreg_stream_first_offset{queue=\"s\"} 3",
                        "mpreg_stream_missed_total{queue=\"s\",group=\"slow\"} 3");
        assertThat(only("/alerts").text("message")).contains("stream 's'", "'slow'");
    }

    @Test
    void aReplayOfOldMessagesRaisesNoAlertUntilItStandsStill() {
        stream("s", "'retainMs':3600000,'ackTimeoutMs':3600000");
        fill("s", 20, 1);
        pass(60_000);
        List<Delivery<String>> held = new ArrayList<>();
        nodes.client("a")
                .queues()
                .<String>consume(ConsumerSpec.of("s").prefetch(1), String.class, held::add);
        assertThat(send(200, "POST /queues/s/groups/seek {'from':'FIRST'}"))
                .doesNotContainKey("newGroup");
        for (int i = 0; i < 6; i++) {
            pass(6_000);
            nodes.await(held.get(i).ack());
        }
        assertThat(get("/alerts").rows("items")).isEmpty();
        pass(35_000);
        assertThat(only("/alerts")).containsEntry("alert", "queue_age");
    }

    @Test
    void groupsBeyondTheLimitShareASeriesWithTheirLargestLag() {
        String[] groups = LongStream.range(0, 60).mapToObj(i -> "g" + i).toArray(String[]::new);
        for (char name = 'a'; name <= 'q'; name++) {
            stream("s" + name, "'retainMs':3600000", groups);
        }
        fill("sq", 2, 1);
        assertThat(scrape())
                .filteredOn(line -> line.startsWith("mpreg_stream_lag"))
                .hasSize(Metrics.MAX_VALUES + 1)
                .contains("mpreg_stream_lag{queue=\"sq\",group=\"(other)\"} 2");
    }

    @Test
    void aSeekSaysThatItHasCreatedItsGroup() {
        start("a");
        send(201, "PUT /queues/events {'retainMs':60000}");
        String seek = "POST /queues/events/groups/seek {'group':'biling','from':'FIRST'}";
        assertThat(send(200, seek)).containsEntry("newGroup", true);
        assertThat(send(200, seek)).doesNotContainKey("newGroup");
    }
}
