package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With replicas, federation loses nothing with any one node. A node that starts again is empty. */
@Tag("slow")
class ReplicatedFederationTest extends FederationFixture {

    private static final List<String> A = List.of("a-1", "a-2", "a-3");
    private static final List<String> B = List.of("b-1", "b-2", "b-3");
    private static final String LINK = "mpreg.federation.link.b.replicated";

    @BeforeEach
    void replicate() {
        world.replicate("mpreg.federation.#");
    }

    private void startSource() {
        A.forEach(node -> start(node, "b", QUAKES));
        start("b", "a-1 a-2 a-3");
        world.advance(6_000);
    }

    private MpregClient startTarget(String gateways) {
        B.forEach(node -> startAtTarget(node, gateways.contains(node)));
        MpregClient a = start("a", gateways, QUAKES);
        world.advance(6_000);
        return a;
    }

    private void startAtTarget(String node, boolean gateway) {
        world.start(
                node,
                with(
                        SimulatedFederation.linked("a"),
                        FederationMode.EXPLICIT_BRIDGING,
                        gateway,
                        1_000,
                        1 << 20));
    }

    private void publish(String node, int from, int to) {
        for (int i = from; i < to; i++) {
            world.await(world.client(node).topics().publishAsync(sure(i)));
        }
    }

    private String leader(String node, String queue) {
        return world.node(node).queues().leaders().leader(queue).orElseThrow().node();
    }

    private static String other(List<String> nodes, String... than) {
        return nodes.stream()
                .filter(node -> Stream.of(than).noneMatch(node::equals))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a-1", "a-2", "a-3"})
    void theMessagesOfADeadNodeDoNotWaitForItsReturn(String node) {
        startSource();
        List<Integer> got = subscribe("b", "quakes.#");
        world.cut("a", "b");
        publish(node, 0, 30);

        world.kill(node);
        world.heal();
        world.until(() -> got.size() >= 30);

        assertThat(got).isEqualTo(upTo(30));
    }

    @Test
    void aNewLeaderRepeatsNothingThatHasArrived() {
        startSource();
        List<Integer> got = subscribe("b", "quakes.#");
        String leader = leader("a-1", LINK);
        String sender = other(A, leader);

        world.client(sender).topics().publishAsync(sure(0));
        while (got.isEmpty()) {
            world.advance(1);
        }
        world.kill(leader);
        publish(sender, 1, 5);
        world.until(() -> got.contains(4));

        assertThat(got).isEqualTo(upTo(5));
        assertThat(world.link("b", "a").dropped()).containsKey("duplicate");
    }

    @Test
    void quorumsAndTransactionsWorkOnAFollower() {
        startSource();
        bind("b", "quakes.jobs", "quakes.#");
        MpregClient follower = world.client(other(A, leader("a-1", LINK)));
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        Ulid id = operations.nextId();

        world.await(follower.topics().publishAsync(sure(0).guarantee(Guarantee.QUORUM)));
        assertThat(waiting("b", "quakes.jobs")).containsExactly(0);

        world.cut("a", "b");
        follower.transactions()
                .prepare(
                        id,
                        List.of(
                                operations.send(
                                        "quakes.jobs",
                                        QueueMessage.of(1).header("targetCluster", "b"))));
        follower.transactions().commit(id);
        assertThat(follower.queues().info(LINK).orElseThrow().stats().sent()).isEqualTo(2);
        world.advance(2_000);
        assertThat(queued("a-3", "b")).isOne();
        world.heal();
        world.until(() -> waiting("b", "quakes.jobs").equals(upTo(2)));
    }

    @Test
    void withoutItsReplicasALinkQueueConfirmsNothing() {
        List.of("a-1", "a-2").forEach(node -> start(node, "b", QUAKES));
        world.advance(6_000);

        assertFails(ErrorCode.UNAVAILABLE, "needs 3 nodes", () -> publish("a-1", 0, 1));

        start("a-3", "b", QUAKES);
        publish("a-1", 0, 3);
        start("b", "a-1");
        List<Integer> got = subscribe("b", "quakes.#");
        world.until(() -> got.equals(upTo(3)));
    }

    @Test
    void aNodeDeliversItsUnreplicatedBacklogFirstAndThenReplicates() {
        world.change(settings -> settings);
        start("a-1", "b", QUAKES);
        world.advance(6_000);
        publish("a-1", 0, 10);
        world.replicate("mpreg.federation.#");
        List.of("a-2", "a-3").forEach(node -> start(node, "b", QUAKES));
        world.until(() -> world.client("a-1").queues().list().contains(LINK));
        publish("a-1", 10, 20);
        assertThat(world.client("a-1").queues().info(LINK).orElseThrow().stats().sent()).isZero();

        start("b", "a-1");
        List<Integer> got = subscribe("b", "quakes.#");
        int sent = 20;
        while (world.client("a-1").queues().info(LINK).orElseThrow().stats().sent() == 0) {
            assertThat(sent).isLessThan(8_000);
            for (int i = 0; i < 50; i++) {
                world.client("a-1").topics().publishAsync(sure(sent++));
                world.advance(1);
            }
        }
        world.advance(2_000);

        assertThat(got).isEqualTo(upTo(sent));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withAutoABacklogIsReplicatedAndWhatHadArrivedDoesNotComeTwice(boolean nodeIsLost) {
        world.replicate("#", ReplicaSettings.AUTO);
        start("a-1", "b", QUAKES);
        start("b", "a-1 a-2 a-3");
        world.advance(6_000);
        List<Integer> got = subscribe("b", "quakes.#");
        world.client("a-1").topics().publishAsync(sure(0));
        while (got.isEmpty()) {
            world.advance(1);
        }
        world.cut("a", "b");
        publish("a-1", 1, 900);
        assertThat(queued("a-1", "b")).isEqualTo(900);

        List.of("a-2", "a-3").forEach(node -> start(node, "b", QUAKES));
        world.cut("a", "b");
        for (int i = 900; i < 980; i++) {
            publish("a-1", i, i + 1);
            world.advance(250);
        }
        assertThat(world.client("a-2").queues().info(LINK).orElseThrow().stats().sent())
                .isEqualTo(980);
        if (nodeIsLost) {
            world.kill("a-1");
        }
        world.heal();

        world.until(() -> got.contains(979));
        assertThat(got).isEqualTo(upTo(980));
        assertThat(world.link("b", "a").dropped()).containsKey("duplicate");
    }

    @Test
    void aSingleGatewayThatLosesItsDiskStillKnowsWhatHasArrived() {
        MpregClient a = startTarget("b-1");
        // The queue forgets this send at once, so only the gateway's ids know it.
        world.client("b-2")
                .queues()
                .create(
                        QueueSpec.builder("quakes.jobs")
                                .dedupeWindow(Duration.ofMillis(1))
                                .build());
        world.advance(100);
        a.queues().send("quakes.jobs", QueueMessage.of(0).guarantee(Guarantee.QUORUM));
        while (world.link("b-1", "a").received() == 0) {
            world.advance(1);
        }
        world.silence("a", "b");
        world.advance(500);
        assertThat(queued("a", "b")).isOne();

        world.kill("b-1");
        world.advance(5_000);
        startAtTarget("b-1", true);
        world.heal();
        world.until(() -> queued("a", "b") == 0);

        assertThat(waiting("b-2", "quakes.jobs")).containsExactly(0);
    }

    @Test
    void nothingIsAcknowledgedBeforeAMajorityHasItsId() {
        MpregClient a = startTarget("b-1");
        List<Integer> got = subscribe("b-1", "quakes.#");
        List.of("b-2", "b-3").forEach(world.network()::pause);

        a.topics().publish(sure(0));
        world.advance(300);
        assertThat(got).containsExactly(0);
        assertThat(queued("a", "b")).isOne();

        List.of("b-2", "b-3").forEach(world.network()::resume);
        world.until(() -> queued("a", "b") == 0);
        assertThat(got).containsExactly(0);
    }

    @Test
    void theRecordsOfIdsStayBounded() {
        MpregClient a = startTarget("b-1");
        subscribe("b-1", "quakes.#");

        for (int i = 0; i < 700; i++) {
            a.topics().publish(sure(i));
            world.until(() -> queued("a", "b") == 0);
        }

        assertThat(
                        world.client("b-2")
                                .queues()
                                .info("mpreg.federation.arrived")
                                .orElseThrow()
                                .stats()
                                .depth())
                .isBetween(200L, 250L);
    }

    @Test
    void withAutoHeldMessagesAreReplicatedInTheirOrder() {
        world.replicate("#", ReplicaSettings.AUTO);
        startAtTarget("b-1", true);
        MpregClient a = start("a", "b-1", QUAKES);
        world.client("b-1").queues().create(QueueSpec.builder("quakes.small").maxDepth(20).build());
        world.advance(30_000);
        upTo(300).forEach(i -> a.queues().send("quakes.small", i));
        world.until(() -> queued("a", "b") == 0);

        List.of("b-2", "b-3").forEach(node -> startAtTarget(node, false));
        for (int i = 300; i < 400; i++) {
            a.queues().send("quakes.small", i);
            world.advance(200);
        }
        world.until(() -> queued("a", "b") == 0);
        world.kill("b-1");

        List<Integer> got = consume("b-3", "quakes.small");
        world.until(() -> got.size() >= 400);
        assertThat(got).isEqualTo(upTo(400));
    }

    @Test
    void heldMessagesOutliveTheGateway() {
        MpregClient a = startTarget("b-1 b-2");
        world.client("b-3").queues().create(QueueSpec.builder("quakes.small").maxDepth(2).build());
        upTo(20).forEach(i -> a.queues().send("quakes.small", i));
        world.until(() -> queued("a", "b") == 0);

        world.kill("b-1");
        List<Integer> got = consume("b-3", "quakes.small");
        a.queues().send("quakes.small", QueueMessage.of(20).header("targetCluster", "b"));
        world.until(() -> got.size() >= 21);

        assertThat(got).isEqualTo(upTo(21));
    }

    @Test
    void theMessagesForTheQueueOfALostNodeAreHeldOnTheOthers() {
        MpregClient a = startTarget("b-1 b-2");
        bind("b-3", "away", "quakes.#");
        bind("b-2", "well", "quakes.#");
        world.network().isolate("b-3");
        world.advance(6_000);

        upTo(20).forEach(i -> a.topics().publish(sure(i)));
        world.until(() -> queued("a", "b") == 0);
        assertThat(waiting("b-2", "well")).isEqualTo(upTo(20));

        world.network().heal();
        world.advance(6_000);
        assertThat(waiting("b-3", "away")).isEqualTo(upTo(20));
    }

    @Test
    void autoCoversTheQueuesOfANodeThatBeganAlone() {
        world.replicate("#", ReplicaSettings.AUTO);
        start("a-1", "b", QUAKES);
        start("b", "a-1 a-2 a-3");
        world.advance(6_000);
        List<Integer> got = subscribe("b", "quakes.#");
        publish("a-1", 0, 5);
        A.subList(1, 3).forEach(node -> start(node, "b", QUAKES));
        world.advance(20_000);
        world.cut("a", "b");
        publish("a-1", 5, 30);

        world.kill("a-1");
        world.heal();
        world.until(() -> got.size() >= 30);

        assertThat(got).isEqualTo(upTo(30));
        assertThat(world.node("a-2").queues().leaders().isReplicated("mpreg.federation.arrived"))
                .isTrue();
    }
}
