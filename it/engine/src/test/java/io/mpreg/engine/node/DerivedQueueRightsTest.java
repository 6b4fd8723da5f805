package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A queue that stands for a subscription or a schedule needs the right on that. User hr works at
 * node a, and bob at node b.
 */
class DerivedQueueRightsTest {

    private static final String JOB = "mpreg-schedule.payroll.run";

    private final RegistrySteps lab =
            new RegistrySteps(1, "mpreg.transport.secured", "true").form("a", "b", "c");
    private final MpregClient hr = client("a", "hr", "mpreg-client");
    private final MpregClient bob = client("b", "bob", "mpreg-client");

    @AfterEach
    void stop() {
        lab.close();
    }

    private static Caller user(String name, String role) {
        return new Caller("shop", name, Set.of(role), Caller.Origin.LOCAL);
    }

    private MpregClient client(String node, String name, String role) {
        return lab.node(node).client(user(name, role), Codecs.plain(), Runnable::run);
    }

    private static void assertDenied(ThrowingCallable act) {
        assertThatThrownBy(act).hasStackTraceContaining("MPREG-1403");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms.durable.audit.shared-1", "jms.shared.audit.shared-1"})
    void aJmsSubscriptionFollowsTheRulesOfItsTopic(String queue) {
        hr.queues().create(QueueSpec.named(queue));
        hr.queues().bind(QueueBinding.of(queue, "payroll.paid"));
        var earlier = bob.queues().consume(queue, Integer.class, delivery -> {});
        Permissions ada = lab.node("a").gate().permissions(user("ada", "mpreg-admin"));
        lab.node("a")
                .access()
                .put(ada, "pay", "deny all on payroll.# to everyone except user:hr, role:admin");
        lab.pass(1_000);
        lab.await(
                hr.topics()
                        .publishAsync(
                                Publication.on("payroll.paid")
                                        .payload(1)
                                        .guarantee(Guarantee.AT_LEAST_ONCE)));

        assertThat(earlier.ended()).isCompletedExceptionally();
        assertDenied(() -> bob.queues().consume(queue, Integer.class, delivery -> {}));
        assertDenied(() -> client("c", "vera", "mpreg-viewer").queues().browse(queue, 1));
        assertThat(hr.queues().browse(queue, 1)).hasSize(1);

        lab.node("a").access().remove(ada, "pay");
        assertThat(bob.queues().browse(queue, 1)).hasSize(1);
    }

    @Test
    void onlyThoseWhoMayRunAScheduleSendToItsQueue() {
        hr.queues().create(QueueSpec.named(JOB));
        hr.schedules().put(ScheduleSpec.of("payroll.run").every(Duration.ofSeconds(10)).queue(JOB));

        assertDenied(() -> lab.await(bob.queues().sendAsync(JOB, QueueMessage.of(1))));
        assertDenied(
                () ->
                        bob.schedules()
                                .put(
                                        ScheduleSpec.of("other")
                                                .every(Duration.ofSeconds(1))
                                                .queue(JOB)));
        Permissions ada = lab.node("a").gate().permissions(user("ada", "mpreg-admin"));
        lab.node("a")
                .access()
                .put(ada, "queues", "allow administer on mpreg-schedule.# to user:bob");
        assertDenied(() -> bob.queues().bind(QueueBinding.of(JOB, "mine")));

        lab.await(
                client("c", "olga", "mpreg-operator").queues().sendAsync(JOB, QueueMessage.of(1)));
        hr.schedules().run("payroll.run");
        assertThat(hr.queues().browse(JOB, 9)).hasSizeGreaterThan(1);
    }
}
