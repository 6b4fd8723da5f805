package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.admin.spi.EffectiveSetting;
import io.mpreg.wire.Fields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestAccessTest extends RestFixture {
    @BeforeEach
    void securedNode() {
        keys.put("mpreg.transport.secured", "true");
        keys.put("mpreg.security.rule.payroll", "deny all on payroll to user:vera");
        start("a");
    }

    @Test
    void aViewerChangesNothingAndIsOfferedNothing() {
        kill("q", "x");
        caller = VIEWER;
        for (String line :
                List.of(
                        "PUT /queues/new",
                        "PATCH /queues/q",
                        "DELETE /queues/q",
                        "POST /queues/q/pause",
                        "DELETE /queues/q/messages",
                        "POST /queues/q/messages {'payload':1}",
                        "POST /queues/q/dead-letters/discard",
                        "POST /queues/q/dead-letters/redrive",
                        "POST /topics/t/messages {'payload':1}",
                        "POST /regions/r/invalidate {'key':'k'}",
                        "POST /locks/l/acquire {'ttlMs':1000}",
                        "POST /locks/l/revoke",
                        "POST /counters/c/add",
                        "DELETE /counters/c",
                        "PUT /schedules/s {'cron':'@daily','queue':'q'}",
                        "POST /schedules/s/pause",
                        "POST /schedules/s/resume",
                        "POST /schedules/s/run",
                        "DELETE /schedules/s",
                        "DELETE /sessions/s",
                        "DELETE /sessions?user=ann",
                        "POST /breakers/s/open",
                        "POST /breakers/link:x/open",
                        "DELETE /nodes/b",
                        "POST /cluster/recover",
                        "POST /replicas/rebalance")) {
            send(403, line);
        }
        assertThat(get("/queues/q")).containsEntry("may", List.of("browse"));
        assertThat(Fields.of(get("/me?name=t")).texts("may"))
                .contains("session.list", "subscribe")
                .doesNotContain("session.end", "publish", "schedule.put");
    }

    @Test
    void aClientSeesNothingOfOtherUsers() {
        caller = CLIENT;
        for (String path :
                List.of(
                        "/sessions",
                        "/breakers",
                        "/subscriptions",
                        "/drops",
                        "/nodes/a/configuration")) {
            send(403, "GET " + path);
        }
    }

    @Test
    void aClientIsOfferedOnlyItsOwnSchedules() {
        send(201, "PUT /schedules/foreign {'cron':'@daily','queue':'q'}");
        caller = CLIENT;
        send(201, "PUT /schedules/own {'cron':'@daily','queue':'q'}");
        assertThat(column("/schedules", "may")).containsExactly(List.of(), List.of("schedule"));
        send(403, "POST /schedules/foreign/pause");
    }

    @Test
    void aRuleHidesANameFromListsAndMetrics() {
        kill("payroll", "x");
        nodes.client("a").cache("payroll").put("k", 1);
        send(200, "POST /locks/payroll/acquire {'ttlMs':60000}");
        send(200, "POST /counters/payroll/add");
        send(201, "PUT /schedules/payroll {'cron':'@daily','queue':'q'}");
        assertThat(scrape().toString()).contains("payroll");
        caller = VIEWER;
        assertThat(List.of(scrape(), get("/queues"), get("/regions"), get("/overview")).toString())
                .doesNotContain("payroll");
        assertThat(List.of(get("/locks"), get("/counters"), get("/schedules")).toString())
                .doesNotContain("payroll");
        send(404, "GET /locks/payroll");
        send(403, "GET /counters/payroll");
        send(404, "GET /schedules/payroll");
        for (String path :
                List.of("", "/messages", "/dead-letters", "/dead-letters/causes", "/consumers")) {
            send(403, "GET /queues/payroll" + path);
        }
        send(403, "GET /regions/payroll/entries/k");
        assertThat(doors.get("a").scrape(user("page", "mpreg-public-page")).status())
                .isEqualTo(403);
    }

    @Test
    void theConfigurationHasSourcesAndNoSecrets() {
        assertThat(only("/nodes/a/configuration?filter=transport.secured"))
                .containsAllEntriesOf(
                        Map.of("value", "true", "default", "false", "source", "test"));
        assertThat(only("/nodes/a/configuration?filter=monitor.interval"))
                .containsEntry("value", "5s")
                .containsEntry("source", "default");
        assertThat(new EffectiveSetting("mpreg.x.password", "abc", "", "").value())
                .isEqualTo("********");
        assertThat(
                        new EffectiveSetting("url", "ws://ann:p@ss@localhost/?token=abc", "", "")
                                .value())
                .isEqualTo("ws://********@localhost/?token=********");
    }

    @Test
    void changesAndRefusalsAreAuditedWithoutPayloadsOrSecrets() {
        String lease;
        List<String> lines = new ArrayList<>();
        var log = Logger.getLogger("io.mpreg.audit");
        log.setLevel(Level.INFO);
        log.setFilter(line -> !lines.add(new SimpleFormatter().formatMessage(line)));
        try {
            send(200, "POST /queues/q/messages {'payload':'salary'}");
            get("/queues");
            caller = VIEWER;
            send(403, "DELETE /queues/q");
            caller = CLIENT;
            lease = send(200, "POST /locks/l/acquire {'ttlMs':1000}").text("lease");
            send(200, "POST /leases/release {'lease':'" + lease + "'}");
        } finally {
            log.setFilter(null);
            log.setLevel(null);
        }
        assertThat(lines).hasSize(4).noneMatch(line -> line.contains(lease.substring(0, 16)));
        assertThat(lines.get(0))
                .contains("user 'olga'", "sendMessage queue='q': ok")
                .doesNotContain("salary");
        assertThat(lines.get(1)).contains("user 'vera'", "deleteQueue", "MPREG-1403");
        assertThat(lines.get(2)).contains("user 'carl'", "acquireLock lock='l'", "ok {fence=");
        assertThat(lines.get(3)).contains("releaseLease lease='*:l': ok {released=true}");
    }

    @Test
    void aCallerWithoutANameGetsNothing() {
        caller = user("", "mpreg-admin");
        send(401, "GET /queues");
        assertThat(doors.get("a").scrape(caller).status()).isEqualTo(401);
    }

    @Test
    void everyShownDefaultIsAValidValue() {
        Map<String, String> shown = new HashMap<>();
        get("/nodes/a/configuration").rows("items").stream()
                .filter(row -> !row.text("default").isEmpty())
                .forEach(row -> shown.put(row.text("key"), row.text("default")));
        assertThat(shown).containsEntry("mpreg.monitor.alert.latency", "1s, 5s");
        assertThat(NodeConfiguration.read(key -> Optional.ofNullable(shown.get(key))).keys())
                .containsAll(shown.keySet());
    }
}
