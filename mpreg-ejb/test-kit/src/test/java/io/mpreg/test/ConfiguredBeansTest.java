package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.Region;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.Publication;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Beans whose names and settings come from MicroProfile Config. */
public class ConfiguredBeansTest {

    public interface Pricing<T> {
        int price(T item);
    }

    @MpregService(value = "${vans.name:vans}", version = ">=2", resources = "depot")
    public interface VanApi extends Pricing<String> {
        @MpregFunction(value = "${vans.name:vans}.free", version = "3")
        void release(String slot);
    }

    @MpregProvider(version = "2")
    @Singleton
    public static class Vans implements VanApi {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @Inject
        @ConfigProperty(name = "rate", defaultValue = "1")
        int rate;

        @Inject @MpregService VanApi proxy;

        @Inject
        @MpregTopic("${news:news.{length}}")
        Sender<String> news;

        @Inject
        @Region("${region:plain}")
        CacheClient cache;

        @Override
        public int price(String item) {
            return rate * item.length();
        }

        @Override
        public void release(String slot) {
            seen.add(CurrentCall.context().function());
        }

        @MpregSubscribe("${patterns:none}")
        public void hear(String text) {
            seen.add("heard");
        }

        public void observe(@Observes @OnTopic("${observed:none}") String text) {
            seen.add("observed");
        }

        @MpregConsumer(queue = "${labels.queue:labels}", maxRetries = 1)
        @MpregBinding(patterns = "${observed:none}")
        @MpregBinding(patterns = "other")
        @MpregSelector("kind IS NULL OR kind = '${literal}'")
        public void print(String text) {
            seen.add("printed");
        }

        @MpregCached(region = "${region:plain}", key = "${tenant:all}.${user}")
        public String greet(String user) {
            seen.add("greeted");
            return user;
        }
    }

    @Test
    @MpregTest(
            beans = Vans.class,
            config = {"vans.name=fleet", "rate=3", "mpreg.function.fleet.price.concurrency=7"})
    void aProviderAndItsProxyShareTheirNames(Vans vans, MpregClient mpreg) {
        vans.proxy.release("a");

        assertThat(vans.proxy.price("tea")).isEqualTo(9);
        assertThat(mpreg.rpc().call("fleet.price", "ab").as(Integer.class)).isEqualTo(6);
        assertThat(vans.seen).containsExactly("fleet.free");
        assertThatThrownBy(() -> vans.release("a")).hasMessageContaining("no function runs");
        assertThat(ConfigProvider.getConfig().getValue("rate", Integer.class)).isEqualTo(3);
    }

    @Test
    @MpregTest(
            beans = Vans.class,
            config = {
                "patterns=old.*, news.3",
                "observed=news.*",
                "labels.queue=stickers",
                "region=eu",
                "tenant=acme",
                "user=root"
            })
    void placeholdersWorkInEachKindOfMember(Vans vans, TestNode node) {
        vans.news.send("tea");
        node.settle();

        assertThat(vans.seen).containsExactlyInAnyOrder("heard", "observed", "printed");
        assertThat(node.client().queues().list()).contains("stickers").doesNotContain("labels");
        assertThat(List.of(vans.greet("ann"), vans.greet("bob"))).containsExactly("ann", "bob");
        assertThat(vans.cache.region()).isEqualTo("eu");
        assertThat(vans.cache.contains("acme.$ann")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "consumer.labels.ack-timeout, 7s",
        "consumer.labels.ackTimeout, ' PT7S '",
        "consumer.labels.ackTimeoutMs, 7000",
        "queue.ackTimeout, 7s",
        "queue.ackTimeoutMs, 7000"
    })
    void aKeyActsInEachSpelling(String key, String value) {
        try (LogLines log = new LogLines();
                TestNode node =
                        TestNode.start(
                                Map.of(
                                        "mpreg." + key,
                                        value,
                                        "mpreg.consumer.labels.maxRetries",
                                        "9",
                                        "mpreg.consumer.lables.concurrency",
                                        "2"),
                                Vans.class)) {
            var settings = node.client().queues().info("labels").orElseThrow().settings();

            assertThat(settings.ackTimeout()).hasSeconds(7);
            assertThat(settings.maxRetries()).isEqualTo(9);
            assertThat(log.with("has no effect"))
                    .singleElement()
                    .asString()
                    .endsWith("is mpreg.consumer.labels.concurrency meant?");
        }
    }

    @ParameterizedTest
    @CsvSource({"dev, 1", "prod, 0"})
    void onlyDevelopmentDropsTheResultsOfOldCode(String profile, int calls) {
        try (TestCluster cluster =
                TestCluster.start(
                        2,
                        Map.of("mp.config.profile", profile, "mpreg.cache.mode", "REPLICATED"),
                        Vans.class)) {
            cluster.node("a").bean(Vans.class).greet("ann");
            cluster.settle();
            cluster.node("a").restart();
            cluster.advance(Duration.ofMinutes(1));
            Vans reloaded = cluster.node("a").bean(Vans.class);
            reloaded.greet("ann");
            reloaded.greet("ann");

            assertThat(reloaded.seen).hasSize(calls);
        }
    }

    @Test
    @MpregTest(beans = Vans.class, config = "mp.config.profile=dev")
    void developmentWaitsForABreakpointAndNamesLostMessages(TestNode node, MpregClient mpreg) {
        CompletableFuture<Integer> stopped = new CompletableFuture<>();
        mpreg.rpc().register(FunctionSpec.named("step"), call -> stopped);
        String id = mpreg.rpc().submit(RpcRequest.of(Command.of("a", "step")));
        node.advance(Duration.ofMinutes(10));
        stopped.complete(1);
        node.settle();
        assertThat(mpreg.rpc().result(id).orElseThrow().result("a").as(Integer.class)).isOne();

        try (LogLines log = new LogLines("io.mpreg.engine")) {
            for (String topic : List.of("other", "none", "misspelt")) {
                mpreg.topics()
                        .publish(
                                Publication.on(topic)
                                        .payload("x")
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
            }
            mpreg.queues().send("unread", 1);
            node.advance(Duration.ofSeconds(20));

            assertThat(log.with("reached nobody")).singleElement().asString().contains("misspelt");
            assertThat(log.with("unread")).hasSize(1);
        }
    }
}
