package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.monitor.ApplicationReports;
import io.mpreg.wire.monitor.ApplicationSetup;
import io.mpreg.wire.monitor.ApplicationSetup.OutboxDatabase;
import io.mpreg.wire.monitor.MonitorReport;
import io.mpreg.wire.monitor.OutboxState;
import io.mpreg.wire.monitor.ReceiverReport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The monitors and outboxes of applications in health, metrics and alerts. */
class RestApplicationsTest extends RestFixture {

    private Optional<MonitorReport.Retry> report(String node, Caller by, MonitorReport report) {
        var monitor = nodes.node(node).sessions().detached(by).client().monitor();
        return ((MonitorReport.Receiver) monitor).report(report);
    }

    private static MonitorReport till(String instance, MonitorReading reading) {
        return new MonitorReport("shop", instance, "till", Optional.of(reading), Optional.empty());
    }

    private static MonitorReport outbox(String retried) {
        var origins = List.of(new OutboxState.Origin("x", 3, 1, 2000));
        return new MonitorReport(
                "shop",
                "1",
                "outbox",
                Optional.of(MonitorReading.healthy()),
                Optional.of(new OutboxState(origins, List.of(), retried)));
    }

    @Test
    void theWorstReadingDecidesHealthAndMetricsUntilItIsWithdrawn() {
        start("a");
        report("a", CLIENT, till("1", MonitorReading.degraded("few coins").with("coins", 2)));
        report("a", CLIENT, till("2", MonitorReading.healthy().with("coins", 90)));
        pass(5_000);
        assertThat(get("/health").text("status")).isEqualTo("DEGRADED");
        assertThat(scrape())
                .contains(
                        "mpreg_monitor_status{application=\"shop\",monitor=\"till\"} 1",
                        "mpreg_monitor_value{application=\"shop\",monitor=\"till\",name=\"coins\"} 2",
                        "mpreg_alerts_by_type{type=\"application\",severity=\"warning\"} 1");

        report("a", CLIENT, till("1", MonitorReading.critical("no coins")));
        pass(5_000);
        assertThat(get("/health").toString()).contains("CRITICAL", "'shop/till'", "no coins");

        var withdrawal = new MonitorReport("shop", "1", "till", Optional.empty(), Optional.empty());
        report("a", user("eve", "mpreg-client"), withdrawal);
        assertThat(get("/monitors").rows("items")).hasSize(2);
        report("a", CLIENT, withdrawal);
        pass(15_000);
        assertThat(get("/health").text("status")).isEqualTo("HEALTHY");
    }

    private static MonitorReport receivers(String instance, ReceiverReport... all) {
        return new MonitorReport(
                "shop",
                instance,
                "mpreg.receivers",
                Optional.of(MonitorReading.healthy()),
                Optional.empty(),
                Optional.of(List.of(all)),
                Optional.empty());
    }

    private static ReceiverReport labels(ReceiverReport.State state, String reason, long ms) {
        return new ReceiverReport("consumer", "Labels.print(Order)", state, reason, ms);
    }

    @Test
    void aReceiverThatCannotWorkIsListedMeasuredAndAlertedUntilItWorks() {
        start("a", "b");
        report("b", CLIENT, receivers("1", labels(ReceiverReport.State.RUNNING, "", 0)));
        report(
                "b",
                CLIENT,
                receivers("2", labels(ReceiverReport.State.PAUSED, "no database", 11_000)));
        pass(5_000);

        assertThat(column("/receivers", "state")).containsExactly("RUNNING", "PAUSED");
        assertThat(get("/monitors").rows("items")).isEmpty();
        assertThat(only("/alerts").text("message"))
                .contains("shop/Labels.print(Order)", "paused: no database");
        at = "b";
        assertThat(get("/health").text("status")).isEqualTo("DEGRADED");
        assertThat(scrape())
                .contains(
                        "mpreg_receiver_state{application=\"shop\",receiver=\"Labels.print(Order)\"} 2");

        report("b", CLIENT, receivers("2", labels(ReceiverReport.State.RUNNING, "", 0)));
        pass(15_000);
        assertThat(get("/health").text("status")).isEqualTo("HEALTHY");

        pass(30_000);
        assertThat(get("/receivers").rows("items")).isEmpty();
    }

    @Test
    void theSettingsOfAnApplicationAreListedWhileItReports() {
        start("a", "b");
        report("a", CLIENT, receivers("of an older release"));
        report(
                "b",
                CLIENT,
                new MonitorReport(
                        "shop",
                        "1",
                        "mpreg.receivers",
                        Optional.of(MonitorReading.healthy()),
                        Optional.empty(),
                        Optional.of(List.of()),
                        Optional.of(new ApplicationSetup("0.4", OutboxDatabase.EMBEDDED, false))));

        assertThat(only("/applications"))
                .containsEntry("node", "b")
                .containsEntry("edition", "0.4")
                .containsEntry("outbox", "EMBEDDED")
                .containsEntry("dev", false);
        pass(31_000);
        assertThat(get("/applications").rows("items")).isEmpty();
    }

    @Test
    void aRetryReachesAnotherNodeAndIsRepeatedUntilItIsDone() {
        keys.put("mpreg.transport.secured", "true");
        start("a", "b");
        report("b", CLIENT, outbox(""));
        assertThatThrownBy(() -> report("b", VIEWER, outbox("")))
                .isInstanceOf(MpregAccessException.class);
        caller = VIEWER;
        send(403, "POST /outboxes/shop/retry");
        assertThat(report("b", CLIENT, outbox(""))).isEmpty();

        caller = OPERATOR;
        send(200, "POST /outboxes/shop/retry");
        MonitorReport.Retry retry = report("b", CLIENT, outbox("")).orElseThrow();
        assertThat(report("b", CLIENT, outbox(""))).contains(retry);
        assertThat(report("b", CLIENT, outbox(retry.id()))).isEmpty();
        at = "b";
        assertThat(scrape())
                .contains(
                        "mpreg_outbox_rows{application=\"shop\",origin=\"x\",state=\"waiting\"} 3",
                        "mpreg_outbox_oldest_seconds{application=\"shop\"} 2");
    }

    @Test
    void monitorsBeyondTheLimitAreRefusedAndCounted() {
        start("a");
        for (int i = 0; i < ApplicationReports.MAX_MONITORS; i++) {
            report("a", CLIENT, till("" + i, MonitorReading.healthy()));
        }
        assertThatThrownBy(() -> report("a", CLIENT, till("more", MonitorReading.healthy())))
                .isInstanceOf(MpregLimitException.class);
        report("a", CLIENT, till("0", MonitorReading.healthy()));
        assertThat(scrape()).contains("mpreg_monitor_refused_total 1");
    }

    @Test
    void theAlertsOfReplicasNameNodeAndQueueAndThatOfAQueueItsPause() throws IOException {
        Files.createDirectories(data.resolve("a"));
        keys.put("mpreg.monitor.alert.replica-missing", "5s");
        keys.put("mpreg.monitor.alert.queue-age", "5s");
        start("a", "b", "c");
        pass(9_500);
        send(201, "PUT /queues/mail {'replicas':3}");
        send(200, "POST /queues/mail/messages {'payload':1}");
        send(200, "POST /queues/mail/pause");
        doors.get("c").close();
        nodes.kill("c");
        pass(40_000);
        assertThat(column("/alerts", "message").toString())
                .contains("silent or catching up on c; queues: mail", "the queue is paused");
        assertThat(scrape())
                .contains("mpreg_replicas_behind{holder=\"c\"} 1")
                .anyMatch(line -> line.matches("mpreg_disk_free_bytes [1-9]\\d+"));
    }

    @Test
    void aRefusedRowIsHiddenFromAReaderWhoMayNotSeeItsTarget() {
        keys.put("mpreg.security.rule.payroll", "deny all on payroll.# to user:vera");
        start("a");
        var rows =
                Stream.of("SEND", "SEND_VIA", "PUBLISH", "INVALIDATE")
                        .flatMap(kind -> Stream.of(kind + " payroll.run", kind + " mail"))
                        .map(to -> new OutboxState.RefusedRow("1", to, "no"))
                        .toList();
        var state = Optional.of(new OutboxState(List.of(), rows, ""));
        report("a", CLIENT, new MonitorReport("shop", "1", "outbox", outbox("").reading(), state));
        assertThat(only("/outboxes").rows("refusals")).hasSize(8);

        caller = VIEWER;
        assertThat(only("/outboxes").rows("refusals"))
                .hasSize(4)
                .allMatch(row -> row.text("destination").endsWith(" mail"));
    }
}
