package io.mpreg.engine.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Priority;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.system.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Routing policies could not be set, and explanations listed receivers that no operation reaches.
 */
@Tag("slow")
class RoutingPoliciesTest {

    private static final Map<String, String> KEYS =
            Map.of(
                    "mpreg.router.policy.near",
                    "prices.# kinds=pubsub+QUEUE priorities=bulk prefer-local max-hops=2"
                            + " max-latency=1ms order=5",
                    "MPREG_ROUTER_POLICY_FAR",
                    "orders.#");

    @TempDir Path data;
    private ThreadedNode node;

    @BeforeEach
    void start() {
        node = ThreadedNode.withClients(data, RoutingPoliciesTest::configured);
    }

    private static NodeSettings configured(NodeSettings all) {
        Map<String, String> read =
                Map.of(
                        "mpreg.router.policy.near",
                        KEYS.get("mpreg.router.policy.near"),
                        "mpreg.router.policy.far",
                        "orders.#",
                        "mpreg.cache.invalidate-on",
                        "catalog.changed c key k");
        NodeSettings given =
                NodeConfiguration.read(key -> Optional.ofNullable(read.get(key)), KEYS.keySet())
                        .node();
        return RecordCopy.of(all)
                .with("router", given.router())
                .with("cache", given.cache())
                .build();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static Stream<String> receivers(Explanation explanation) {
        return explanation.receivers().stream().map(Explanation.Receiver::id);
    }

    @Test
    void areReadFromTheirKeys() {
        List<RoutePolicyInfo> all = node.bridged.routing().policies();
        assertThat(all).extracting(info -> info.policy().name()).containsExactly("far", "near");
        assertThat(all.get(1).source()).isEqualTo(RoutePolicyInfo.Source.CONFIGURATION);
        assertThat(all.get(1).policy())
                .isEqualTo(
                        RoutePolicy.of("near", "prices.#")
                                .kinds(RouteKind.PUBSUB, RouteKind.QUEUE)
                                .priorities(Priority.BULK)
                                .preferLocal(true)
                                .maxHops(2)
                                .maxLatency(Duration.ofMillis(1))
                                .order(5));
        assertThatThrownBy(
                        () ->
                                NodeConfiguration.read(
                                        key -> Optional.of("a..b"),
                                        List.of("mpreg.router.policy.x")))
                .hasMessageContaining("mpreg.router.policy.x");
    }

    @Test
    void decideFromTheMomentThatTheyArePut() {
        for (MpregClient client : List.of(node.direct, node.bridged)) {
            client.topics()
                    .subscribe(SubscriptionSpec.of("a").id("s"), Integer.class, message -> {});
            assertThat(client.topics().publish("a", 1).matched()).isEqualTo(1);
            RoutePolicy strict = RoutePolicy.of("strict", "a").maxLatency(Duration.ZERO);
            assertThat(client.routing().put(strict)).isTrue();
            assertThat(client.routing().put(strict.order(1))).isFalse();
            assertThat(client.topics().publish("a", 2).matched()).isZero();
            Explanation explained = client.explain("a");
            assertThat(explained.policy()).isEqualTo("strict");
            assertThat(explained.receivers()).isEmpty();
            assertThat(explained.excluded())
                    .singleElement()
                    .satisfies(out -> assertThat(out.reason()).contains("policy 'strict'"));
            assertThat(client.routing().policies())
                    .anySatisfy(
                            info -> {
                                assertThat(info.policy()).isEqualTo(strict.order(1));
                                assertThat(info.applied()).isPositive();
                            });
            assertThat(client.routing().remove("strict")).isTrue();
            assertThat(client.routing().remove("strict")).isFalse();
            assertThat(client.topics().publish("a", 3).matched()).isEqualTo(1);
            client.topics()
                    .subscribe(SubscriptionSpec.of("b").id("s"), Integer.class, message -> {})
                    .close();
        }
    }

    @Test
    void applyToThePriorityOfAPublication() {
        node.direct.topics().subscribe("prices.#", Integer.class, message -> {});
        Publication price = Publication.on("prices.eu").payload(1);
        assertThat(node.bridged.topics().publish(price).matched()).isEqualTo(1);
        assertThat(node.bridged.topics().publish(price.priority(Priority.BULK)).matched()).isZero();
    }

    @Test
    void areRefusedByNameIfTheyAreNotValid() {
        for (MpregClient client : List.of(node.direct, node.bridged)) {
            assertRefused(client, RoutePolicy.of("x", "a..b"), "pattern");
            assertRefused(client, RoutePolicy.of("default", "a"), "policy");
            assertRefused(client, RoutePolicy.of("x", "a").minReliability(2), "minReliability");
            assertRefused(client, RoutePolicy.of("x", "a").maxHops(-1), "maxHops");
        }
    }

    private static void assertRefused(MpregClient client, RoutePolicy policy, String field) {
        assertThatThrownBy(() -> client.routing().put(policy))
                .isInstanceOf(MpregException.class)
                .hasMessageContaining(field);
    }

    @Test
    void explainsWhomAPublicationReaches() {
        MpregClient client = node.bridged;
        client.queues().create(QueueSpec.named("q"));
        client.queues().bind(QueueBinding.of("q", "orders.#"));
        node.direct
                .topics()
                .subscribe(
                        SubscriptionSpec.of("orders.#").id("d").durable("d").persistent(true),
                        Integer.class,
                        message -> {});
        Explanation plain = client.explain("orders.eu", Guarantee.FIRE_AND_FORGET);
        assertThat(receivers(plain)).containsExactly("d");
        assertThat(receivers(client.explain("orders.eu"))).containsExactlyInAnyOrder("d", "q");
        assertThat(receivers(client.explain("orders.eu", Guarantee.AT_LEAST_ONCE)))
                .containsExactlyInAnyOrder("d", "q");
        assertThat(plain.receivers().get(0).why()).contains("durable name 'd'");
        assertThat(receivers(client.explain("orders.eu", RouteKind.QUEUE))).containsExactly("q");
        assertThat(plain.excluded())
                .singleElement()
                .satisfies(out -> assertThat(out.reason()).contains("guarantee"));
        // Publishing on a function's name does not call the function.
        assertThat(client.explain("mpreg.echo").receivers()).isEmpty();
        assertThat(client.explain("mpreg.echo", RouteKind.RPC).receivers()).hasSize(1);
    }

    @Test
    void namesTheSystemOfCacheListeners() {
        CacheClient cache = node.direct.cache("c");
        cache.put("k", 1);
        assertThat(node.direct.explain("catalog.changed").receivers())
                .extracting(Explanation.Receiver::system)
                .containsExactly(MpregSystem.CACHE);
        assertThat(MessageKind.values()).hasSameSizeAs(RouteKind.values());
    }

    @Test
    void areNamedIfTheyLeaveNoQueue() {
        node.direct.queues().create(QueueSpec.named("q"));
        node.direct.queues().bind(QueueBinding.of("q", "a"));
        node.direct.routing().put(RoutePolicy.of("strict", "a").maxLatency(Duration.ZERO));
        assertThatThrownBy(() -> node.bridged.queues().sendVia("a", 1))
                .hasMessageContaining("policy 'strict'");
    }
}
