package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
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

    @Test
    @Tag("slow")
    void oneBadMessageIsStillAWarningAfterHoursOfRetries() {
        start("a");
        send(201, "PUT /queues/q");
        nodes.node("a")
                .client(
                        "shop",
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5")))
                .queues()
                .consume(
                        ConsumerSpec.of("q"),
                        String.class,
                        delivery -> {
                            throw new IllegalStateException("no VAT number");
                        });
        send(200, "POST /queues/q/messages {'payload':'bad'}");

        pass(Duration.ofMinutes(370).toMillis());

        assertThat(only("/alerts"))
                .containsEntry("alert", "message_failing")
                .containsEntry("severity", "WARNING");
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
