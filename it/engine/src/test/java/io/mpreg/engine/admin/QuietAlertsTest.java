package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The first steps of a new user raise nothing critical. */
class QuietAlertsTest extends RestFixture {

    @Test
    void theFirstNodeWaitsForTheSecondWithAWarning() {
        start();
        nodes.network().seeds("a", "b");
        nodes.launch("a");
        administer("a");

        pass(300_000);

        assertThat(only("/alerts"))
                .containsEntry("alert", "joining")
                .containsEntry("severity", "WARNING");
        assertThat(get("/health").text("status")).isEqualTo("DEGRADED");

        nodes.launch("b");
        pass(30_000);
        assertThat(get("/alerts").rows("items")).isEmpty();
    }

    @Test
    void theTriesOfOneBadMessageAreNoErrorRate() {
        start("a");
        send(201, "PUT /queues/q");
        for (int good = 0; good < 5; good++) {
            send(200, "POST /queues/q/messages {'payload':1}");
            settleOne("ack");
        }
        send(200, "POST /queues/q/messages {'payload':'bad'}");

        for (int tries = 0; tries < 5; tries++) {
            settleOne("reject");
        }
        pass(5_000);

        assertThat(column("/alerts", "alert")).isEmpty();
        assertThat(get("/health").text("status")).isNotEqualTo("CRITICAL");
    }

    private void settleOne(String action) {
        String receipt =
                send(200, "POST /queues/q/receive {'waitMs':20000}")
                        .rows("messages")
                        .get(0)
                        .text("receipt");
        send(200, "POST /queues/q/" + action + " {'receipt':'" + receipt + "'}");
    }
}
