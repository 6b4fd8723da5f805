package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.monitor.HealthStatus;
import org.junit.jupiter.api.Test;

/** REST called a cluster in trouble healthy, and misread two filters. */
class OperatorViewTest extends RestFixture {
    @Test
    void aCriticalAlertMakesItsNodeCriticalUntilItIsResolved() {
        raiseCriticalAlertAtB();
        assertThat(get("/health")).containsEntry("status", "CRITICAL");
        assertThat(get("/health").list("reasons").toString()).contains("b: ", "'payroll'");
        assertThat(column("/nodes", "status")).containsExactly("HEALTHY", "CRITICAL");
        assertThat(nodes.client("b").monitor().health().status()).isEqualTo(HealthStatus.HEALTHY);

        send(200, "DELETE /queues/payroll/messages");
        pass(25_000);
        assertThat(get("/health")).containsEntry("status", "HEALTHY");
    }

    @Test
    void healthDoesNotNameAHiddenQueue() {
        keys.put("mpreg.security.rule.payroll", "deny all on payroll to user:vera");
        raiseCriticalAlertAtB();
        caller = VIEWER;
        assertThat(get("/health").toString())
                .contains("CRITICAL", "not shown: 1")
                .doesNotContain("payroll");
    }

    @Test
    void aKilledNodeStaysListedAndHealthCountsItsQueues() {
        raiseCriticalAlertAtB();
        doors.get("b").close();
        nodes.kill("b");
        pass(20_000);
        assertThat(get("/health").list("reasons").toString()).contains("no node serves now: 1");
        assertThat(column("/nodes", "state")).containsExactly("ALIVE", "SILENT");
    }

    @Test
    void anEmptyFilterDiscardsNothing() {
        start("a");
        kill("q", "no VAT");
        send(400, "POST /queues/q/dead-letters/discard {'filter':''}");
        send(400, "POST /queues/q/dead-letters/discard {'filter':{'reason':' '}}");
        send(400, "POST /queues/q/dead-letters/discard {'filter':{'cause':null}}");
        assertThat(get("/queues/q")).containsEntry("dead", 1L);
    }

    @Test
    void aSettingIsFoundByItsValue() {
        keys.put("mpreg.metrics.topics", "parcels.#");
        start("a");
        assertThat(only("/nodes/a/configuration?filter=parcels"))
                .containsEntry("key", "mpreg.metrics.topics");
    }

    private void raiseCriticalAlertAtB() {
        keys.put("mpreg.monitor.alert.queue-age", "1s, 2s");
        keys.put("mpreg.monitor.alert.storage", "off");
        start("a", "b");
        at = "b";
        send(200, "POST /queues/payroll/messages {'payload':null}");
        at = "a";
        pass(11_000);
    }
}
