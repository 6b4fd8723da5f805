package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.test.TestNode;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Security annotations hold for every way in which the node calls a bean. */
@Tag("slow")
class SecurityAnnotationsTest {
    /** A bean for clerks. */
    @ApplicationScoped
    @RolesAllowed("clerk")
    public static class Office {
        @Inject MpregClient mpreg;

        @MpregFunction(value = "salary", cacheFor = "1h", topics = "ask", publishTo = "seen")
        public int salary(int grade) {
            return grade;
        }

        @RolesAllowed("**")
        @MpregFunction("who")
        public String who(RpcContext call) {
            return call.principal().orElseThrow() + call.roles();
        }

        @PermitAll
        @MpregFunction("relay")
        public String relay() {
            return mpreg.rpc().call("who").as(String.class);
        }

        @PermitAll
        @MpregFunction("purge")
        public void purge() {
            mpreg.queues().purge("work");
        }

        @MpregConsumer(queue = "files")
        public void file(Integer value) {}

        void observe(@Observes @OnTopic("tell") Integer value) {
            mpreg.topics().publish("seen", value);
        }
    }

    private static MpregClient as(String user, String... roles) {
        return NodeRegistry.current()
                .orElseThrow()
                .as(new Identity(user, Set.of(roles)))
                .client("test", Codecs.plain());
    }

    @Test
    void aCachedResultDoesNotBypassTheRolesAndTheDenialIsCounted() {
        try (TestNode node = TestNode.start(Office.class)) {
            RpcRequest request = RpcRequest.of(Command.of("c", "salary", 1)).cacheable(true);
            assertThat(as("cleo", "clerk").rpc().execute(request).outcomes().get("c").value())
                    .isPresent();
            assertThat(as("bob").rpc().execute(request).outcomes().get("c").error().toString())
                    .contains("may not invoke");
            assertThat(
                            ((Number) node.client().monitor().metrics().get("security.denied"))
                                    .intValue())
                    .isEqualTo(1);
        }
    }

    @Test
    void observersAndTriggeredFunctionsCheckThePublisher() {
        try (TestNode node = TestNode.start(Office.class)) {
            List<Integer> seen = new CopyOnWriteArrayList<>();
            node.client()
                    .topics()
                    .<Integer>subscribe(
                            SubscriptionSpec.of("seen"),
                            Integer.class,
                            message -> seen.add(message.body()));
            for (String topic : List.of("ask", "tell")) {
                for (Guarantee guarantee :
                        List.of(Guarantee.FIRE_AND_FORGET, Guarantee.AT_LEAST_ONCE)) {
                    as("bob")
                            .topics()
                            .publish(Publication.on(topic).payload(1).guarantee(guarantee));
                    as("cleo", "clerk")
                            .topics()
                            .publish(Publication.on(topic).payload(2).guarantee(guarantee));
                }
            }
            node.settle();
            assertThat(seen).containsExactly(2, 2, 2, 2);
        }
    }

    @Test
    void deniedPublicationsAndQueueMessagesAreCounted() {
        try (TestNode node = TestNode.start(Office.class)) {
            as("bob").topics().publish("tell", 1);
            as("bob").queues().send("files", 1);
            node.settle();
            assertThat(node.client().monitor().metrics())
                    .containsEntry("security.denied.publish", 1L)
                    .containsEntry("security.denied.send", 1L);
        }
    }

    @Test
    void anApplicationHasNoUserUnlessOneIsConfigured() {
        try (TestNode node = TestNode.start(Office.class)) {
            assertThatThrownBy(() -> node.client().rpc().call("who"))
                    .isInstanceOf(MpregAccessException.class);
            assertThatThrownBy(() -> as("bob").rpc().call("relay"))
                    .hasMessageContaining("a caller without a user");
        }
        try (TestNode node =
                TestNode.start(
                        Map.of("mpreg.client.identity", "shop", "mpreg.client.roles", " batch, "),
                        Office.class)) {
            for (MpregClient caller : List.of(node.client(), as("bob"))) {
                assertThat(caller.rpc().call("relay").as(String.class)).isEqualTo("shop[batch]");
            }
        }
    }

    @Test
    void aBeanThatActsAsItsCallerHasOnlyThatCallersRights() {
        try (TestNode node =
                TestNode.start(Map.of("mpreg.client.act-as", "Caller"), Office.class)) {
            node.client().queues().create(QueueSpec.named("work"));
            assertThatThrownBy(() -> as("bob").rpc().call("purge"))
                    .hasMessageContaining("user 'bob' is denied");
            as("olga", "mpreg-operator").rpc().call("purge");
            // More users than the application keeps clients for.
            for (int i = 0; i < 1_100; i++) {
                assertThat(as("u" + i).rpc().call("relay").as(String.class))
                        .isEqualTo("u" + i + "[]");
            }
        }
    }

    /** A bean that locks and counts for its callers, and has a job for one role. */
    @ApplicationScoped
    public static class Cashier {
        @Inject MpregClient mpreg;

        @MpregFunction("lock")
        public boolean lock() {
            return mpreg.locks().tryAcquire("till").isPresent();
        }

        @MpregFunction("count")
        public long count() {
            return mpreg.counters().increment("receipts");
        }

        @RolesAllowed("batch")
        @MpregSchedule(every = "1m")
        public void job() {
            count();
        }
    }

    @Test
    void locksAndCountersNeedTheRightsOfTheCaller() {
        try (TestNode node =
                TestNode.start(Map.of("mpreg.client.act-as", "caller"), Cashier.class)) {
            for (String function : List.of("lock", "count")) {
                assertThatThrownBy(() -> as("vera", "mpreg-viewer").rpc().call(function))
                        .hasMessageContaining("user 'vera' is denied");
                as("bob").rpc().call(function);
            }
            assertThat(node.client().locks().list().get(0).holder()).contains("bob");
        }
    }

    @Test
    void aScheduledMethodIsCalledByItsApplicationsUser() {
        for (String role : List.of("batch", "other")) {
            Map<String, String> user =
                    Map.of("mpreg.client.identity", "shop", "mpreg.client.roles", role);
            try (TestNode node = TestNode.start(user, Cashier.class)) {
                node.advance(Duration.ofSeconds(90));
                assertThat(node.client().counters().get("receipts"))
                        .isEqualTo(role.equals("batch") ? 1 : 0);
            }
        }
    }

    @Test
    void settingsThatCannotActAreRefusedByName() {
        assertThatThrownBy(
                        () -> read(Map.of("mpreg.client.act-as", "me", "mpreg.client.roles", "a")))
                .hasMessageContainingAll("act-as is 'me'", "roles needs mpreg.client.identity");
        assertThatThrownBy(
                        () ->
                                read(
                                        Map.of(
                                                "mpreg.client.act-as",
                                                "caller",
                                                "mpreg.client.url",
                                                "ws://localhost/ws")))
                .hasMessageContaining("exclude each other");
    }

    private static void read(Map<String, String> keys) {
        ApplicationSettings.read(key -> Optional.ofNullable(keys.get(key)));
    }
}
