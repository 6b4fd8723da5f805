package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Sender;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same programs in each edition. {@link CompatibilityTest} has those of 0.2. */
public class EditionsTest {

    private static final RpcRequest BOOKING =
            RpcRequest.inOrder(
                            Command.of("book", "mpreg.echo", Ref.event("paid")),
                            Command.of("receipt", "mpreg.echo", Ref.event("paid")))
                    .timeout(Duration.ofMinutes(5));

    /** Returns the keys of a text such as {@code compatibility=0.3 transactions=JOIN}. */
    private static Map<String, String> keys(String text) {
        Map<String, String> keys = new HashMap<>();
        for (String pair : text.split(" ")) {
            if (!pair.isEmpty()) {
                keys.put("mpreg.client." + pair.split("=")[0], pair.split("=")[1]);
            }
        }
        return keys;
    }

    @Dependent
    public static class Shop {
        @Inject MpregClient mpreg;

        @Inject
        @MpregQueue("out")
        Sender<String> out;

        @Transactional
        public void sendAndFail() {
            mpreg.queues().send("out", "client");
            out.send("sender");
            throw new IllegalStateException("sold out");
        }

        @Transactional
        public String book() {
            return mpreg.rpc().submit(BOOKING);
        }
    }

    @Singleton
    public static class Templates {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @MpregSubscribe("mail")
        @MpregSelector("greeting = '${name:you}'")
        public void on(String text) {
            seen.add(text);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "compatibility=0.4, 0", "compatibility=0.5, 0"})
    void anApplicationWithoutAnEditionGetsOneLine(String keys, int lines) {
        try (LogLines log = new LogLines();
                TestNode node = TestNode.start(keys(keys), Shop.class)) {
            node.bean(Shop.class).book();

            assertThat(log.with("mpreg.client.compatibility")).hasSize(lines);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "compatibility=0.3 transactions=JOIN, 2",
        "'', 1",
        "transactions=WARN, 1",
        "compatibility=0.5, 0",
        "compatibility=0.5 transactions=WARN, 1",
        "compatibility=0.5 transactions=IGNORE, 1"
    })
    void theEditionDecidesWhichSendsOutliveARollback(String keys, int left) {
        try (TestNode node = TestNode.start(keys(keys), Shop.class)) {
            node.client().queues().send("out", "earlier");
            assertThatThrownBy(node.bean(Shop.class)::sendAndFail).hasMessage("sold out");
            node.settle();

            assertThat(node.client().queues().browse("out", 9)).hasSize(1 + left);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "compatibility=0.2, 100",
        "compatibility=0.3, 100",
        "'', 50",
        "compatibility=0.5, 50",
        "compatibility=0.5 one-event-each=false, 100"
    })
    void theEditionDecidesWhetherOneEventEndsTwoWaits(String keys, double successRate) {
        try (TestNode node = TestNode.start(keys(keys), Shop.class)) {
            String id = node.bean(Shop.class).book();
            node.settle();
            node.client().topics().publish("paid", 1);
            node.advance(Duration.ofMinutes(6));

            assertThat(node.client().rpc().result(id).orElseThrow().successRate())
                    .isEqualTo(successRate);
        }
    }

    @Test
    @Tag("slow")
    void aWorkflowKeepsItsOptionsThroughACrash() {
        try (TestCluster cluster = TestCluster.start(1, keys("compatibility=0.3"))) {
            String id = cluster.client().rpc().submit(BOOKING);
            cluster.node("a").kill();
            cluster.node("a").restart();
            cluster.client().topics().publish("paid", 1);
            cluster.advance(Duration.ofSeconds(5));

            assertThat(cluster.client().rpc().result(id).orElseThrow().successRate())
                    .isEqualTo(100);
        }
    }

    @ParameterizedTest
    @CsvSource({"compatibility=0.3, 4", "'', 1"})
    void theEditionDecidesWhetherAnInvalidMessageIsRetried(String keys, int calls) {
        try (TestNode node = TestNode.start(keys(keys), FinalFailuresTest.Labels.class)) {
            node.client().queues().send("labels", "invalid");
            node.advance(Duration.ofMinutes(1));

            assertThat(node.takeFailures()).hasSize(1);
            assertThat(node.bean(FinalFailuresTest.Labels.class).calls).hasValue(calls);
        }
    }

    @ParameterizedTest
    @CsvSource({"compatibility=0.3, ${name:you}", "'', you"})
    void theEditionDecidesWhetherFreeTextHasPlaceholders(String keys, String selected) {
        try (TestNode node = TestNode.start(keys(keys), Templates.class)) {
            for (String text : List.of("${name:you}", "you")) {
                node.client()
                        .topics()
                        .publish(Publication.on("mail").payload(text).header("greeting", text));
            }
            node.settle();

            assertThat(node.bean(Templates.class).seen).containsExactly(selected);
        }
    }

    @ParameterizedTest
    @CsvSource({"compatibility=0.3, PT30M", "'', PT1H"})
    void theEditionDecidesWhetherTheProfileDevActs(String text, Duration maxRunTime) {
        Map<String, String> keys = keys(text);
        keys.put("mp.config.profile", "dev");

        assertThat(ApplicationSettings.read(new GivenKeys(keys)::own).maxRunTime())
                .isEqualTo(maxRunTime);
    }

    private static RpcRequest order(String id) {
        return RpcRequest.of(Command.of("x", "mpreg.echo", 1)).requestId(id);
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"a, b", "b, a"})
    void in03TheSurvivorOfAPairRunsNewIdsAndNoKnownOne(String lost, String survivor) {
        try (TestCluster pair = TestCluster.start(2, keys("compatibility=0.3"))) {
            pair.node(lost).client().rpc().submit(order("known"));
            pair.node(lost).kill();
            RpcClient rpc = pair.node(survivor).client().rpc();

            for (String id : List.of("at once", "later")) {
                rpc.submit(order(id));
                assertThatThrownBy(() -> rpc.submit(order("known")))
                        .isInstanceOf(MpregUnavailableException.class);
                pair.advance(Duration.ofMinutes(1));
                assertThat(rpc.result(id).orElseThrow().successRate()).isEqualTo(100);
            }
        }
    }

    @Test
    @Tag("slow")
    void withoutAnEditionOnlyOneHalfOfAPairRunsAnId() {
        try (TestCluster pair = TestCluster.start(2, Map.of())) {
            pair.node("a").isolate();
            pair.advance(Duration.ofMinutes(1));

            pair.node("a").client().rpc().submit(order("new"));
            assertThatThrownBy(() -> pair.node("b").client().rpc().submit(order("new")))
                    .isInstanceOf(MpregUnavailableException.class);
        }
    }
}
