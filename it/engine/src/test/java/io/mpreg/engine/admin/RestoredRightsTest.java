package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups and restores on a cluster with rules, blocks and schedules of several users. */
class RestoredRightsTest extends BackupFixture {

    private static final Caller ADMIN = user("ada", "mpreg-admin");

    @BeforeEach
    void secure() {
        keys.put("mpreg.transport.secured", "true");
        begin("a");
    }

    private SessionClient as(Caller user) {
        return nodes.node(at).sessions().detached(user).client();
    }

    private Permissions rights(Caller user) {
        return nodes.node(at).gate().permissions(user);
    }

    private void hidePayroll() {
        nodes.node(at)
                .access()
                .put(rights(ADMIN), "pay", "deny all on payroll.# to everyone except role:admin");
    }

    private void subscribe(String pattern) {
        as(ADMIN)
                .topics()
                .subscribe(
                        SubscriptionSpec.of(pattern).durable("audit").persistent(true),
                        Payload.class,
                        one -> {})
                .close();
        pass(100);
    }

    private void publish(String topic) {
        nodes.await(
                as(ADMIN)
                        .topics()
                        .publishAsync(
                                Publication.on(topic)
                                        .payload(Payload.json("1"))
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));
    }

    @Test
    void aRestoreGivesNobodyMoreThanBefore() {
        Caller blocked = user("bob", "mpreg-client");
        as(CLIENT)
                .schedules()
                .put(ScheduleSpec.of("raise").every(Duration.ofSeconds(10)).queue("payroll.raise"));
        as(CLIENT).schedules().put(ScheduleSpec.of("mine").every(Duration.ofDays(1)).queue("mail"));
        List<ScheduleSpec> declared =
                List.of(ScheduleSpec.of("job").every(Duration.ofDays(1)).queue("jobs"));
        as(CLIENT).schedules().declare("shop", declared);
        as(CLIENT).schedules().pause("job");
        hidePayroll();
        nodes.node(at).access().block(rights(ADMIN), "bob", "left");
        nodes.node(at).access().limit(rights(ADMIN), "carl", 500, "noisy");
        caller = ADMIN;
        send(200, "GET /backup");
        wipe("x");

        assertThat(restore("{}").text("phase")).isEqualTo("DONE");
        as(CLIENT).schedules().declare("shop", declared);
        pass(30_000);
        assertAll(
                () -> assertThat(as(ADMIN).queues().list()).doesNotContain("payroll.raise"),
                () -> assertThat(as(CLIENT).schedules().remove("mine")).isTrue(),
                () ->
                        assertThat(as(CLIENT).schedules().find("job").orElseThrow().paused())
                                .isTrue(),
                () -> assertThat(rights(blocked).isBlocked()).isTrue(),
                () ->
                        assertThat(nodes.node(at).access().restrictions(rights(ADMIN)))
                                .anyMatch(entry -> entry.perSecond() == 500));
    }

    @Test
    void aRuleStopsOnlyTheBackupOfTheTopicsThatItHides() {
        hidePayroll();
        subscribe("orders.#");
        publish("orders.paid");
        assertThat(send(200, "GET /backup")).isEmpty();

        subscribe("payroll.#");
        publish("payroll.paid");
        send(403, "GET /backup");

        // The name keeps a message of its former pattern.
        as(ADMIN).queues().pause("mpreg.durable.user-ada.audit");
        subscribe("orders.#");
        assertThat(send(200, "GET /backup").text("brokeOff")).contains("MPREG-1403");
    }
}
