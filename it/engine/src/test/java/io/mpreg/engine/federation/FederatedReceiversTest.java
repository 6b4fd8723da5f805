package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.rpc.FunctionSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages missed the new receivers of other clusters, or went to the wrong cluster. */
@Tag("slow")
class FederatedReceiversTest extends FederationFixture {
    private final List<Integer> got = new ArrayList<>();

    private void listen(String node, String pattern) {
        world.client(node)
                .topics()
                .subscribe(pattern, Integer.class, message -> got.add(message.body()));
    }

    private void useAtOnce(String source, String target) {
        MpregClient from = world.client(source);
        MpregClient to = world.client(target);
        listen(target, "quakes.strong");
        from.topics().publish(sure(1));
        to.queues().create(QueueSpec.named("quakes.jobs"));
        from.queues().send("quakes.jobs", 2);
        to.queues().bind(QueueBinding.of("quakes.jobs", "quakes.weak"));
        from.queues().sendVia("quakes.weak", 3);
        to.rpc().register(FunctionSpec.named("quakes.count"), call -> 4);
        assertThat(world.await(from.rpc().callAsync("quakes.count")).as(Integer.class))
                .isEqualTo(4);
        world.advance(200);
        assertThat(got).containsExactly(1);
        assertThat(waiting(target, "quakes.jobs")).containsExactly(2, 3);
    }

    @Test
    void aNewReceiverIsKnownTwoLinksAway() {
        chain(QUAKES);
        useAtOnce("a", "c");
    }

    @Test
    void aNewReceiverIsKnownBetweenNodesThatHoldNoLinks() {
        List.of("a-1", "a-2").forEach(node -> start(node, "b-1", QUAKES));
        List.of("b-1", "b-2").forEach(node -> start(node, "a-1"));
        world.advance(6_000);
        long before = world.time().millis();
        useAtOnce("a-2", "b-2");
        assertThat(world.time().millis() - before).as("no wait timed out").isLessThan(2_000);
    }

    @Test
    void aNodeThatIsNotCurrentExportsNothingThatMayHaveAQueueInItsCluster() {
        List.of("a-1", "a-2", "a-3").forEach(node -> start(node, "b", QUAKES));
        start("b", "a-1");
        world.advance(6_000);
        bind("b", "quakes.jobs", "quakes.weak");
        world.network().isolate("a-3");
        world.advance(6_000);
        bind("a-1", "quakes.jobs", "quakes.weak");

        QueueClient late = world.client("a-3").queues();
        var direct = late.sendAsync("quakes.jobs", QueueMessage.of(1));
        var routed = late.sendViaAsync("quakes.weak", QueueMessage.of(2), SendStrategy.FANOUT_ALL);
        world.network().heal();
        world.await(direct);
        world.await(routed);

        world.advance(1_000);
        assertThat(waiting("a-1", "quakes.jobs")).containsExactly(1, 2);
        assertThat(waiting("b", "quakes.jobs")).containsExactly(2);
    }

    @Test
    void aNewRuleKnowsTheQueuesOfItsTargets() {
        MpregClient a = chain();
        world.client("c").queues().create(QueueSpec.named("quakes.jobs"));
        world.port("a").put(QUAKES);
        a.queues().send("quakes.jobs", 1);
        world.advance(50);
        assertThat(waiting("c", "quakes.jobs")).containsExactly(1);
    }

    @Test
    void aSilentClusterDelaysOnlySubscriptionsOfItsRulesAndNotForLong() {
        chain(QUAKES);
        world.silence("a", "b");
        long before = world.time().millis();
        listen("b", "orders.#");
        assertThat(world.time().millis()).isEqualTo(before);
        listen("b", "quakes.#");
        assertThat(world.time().millis() - before).isBetween(1_900L, 2_100L);
    }

    @Test
    void aRestartDuringACutForgetsNeitherClustersNorTheirQueues(@TempDir Path data) {
        start("b", "a c");
        start("c", "b").queues().create(QueueSpec.named("quakes.jobs"));
        world.onDisk(data);
        start("a", "b", QUAKES);
        world.until(() -> world.stateRecords("a", "queues") > 0);
        world.cut("a", "b");
        world.kill("a");
        listen("c", "quakes.#");
        MpregClient a = start("a", "b", QUAKES);
        a.queues().send("quakes.jobs", 1);
        a.topics().publish(sure(2));
        world.heal();
        world.until(() -> !got.isEmpty());
        assertThat(waiting("c", "quakes.jobs")).containsExactly(1);
        world.close();
    }

    @Test
    void aPublicationForAClusterWithoutReceiversStaysOutOfLocalQueues() {
        MpregClient a = chain(QUAKES);
        bind("a", "own", "quakes.#");
        a.topics().publish(sure(1).header("targetCluster", "c"));
        assertThat(waiting("a", "own")).isEmpty();
    }

    @Test
    void preferLocalDisplacesOnlyReceiversOfTheSameKind() {
        MpregClient a = chain(QUAKES);
        a.routing().put(RoutePolicy.of("near", "quakes.#").preferLocal(true));
        listen("b", "quakes.#");
        bind("c", "far", "quakes.#");
        a.topics().publish(sure(1));
        subscribe("a", "quakes.#");
        a.topics().publish(sure(2));
        a.topics().publish("quakes.strong", 3);
        bind("a", "own", "quakes.#");
        a.topics().publish(sure(4));
        a.queues().sendVia("quakes.strong", 5);
        world.advance(100);
        assertThat(got).containsExactly(1);
        assertThat(waiting("c", "far")).containsExactly(1, 2);
        assertThat(a.explain("quakes.strong").excluded())
                .anyMatch(line -> line.reason().contains("prefers local"));
        assertThat(a.explain("quakes.strong", RouteKind.QUEUE).receivers()).hasSize(1);
    }

    @Test
    void aTemporaryQueueIsASubscriberToOtherClusters() {
        MpregClient a = chain(QUAKES);
        a.routing().put(RoutePolicy.of("near", "quakes.#").preferLocal(true));
        QueueClient b = world.client("b").queues();
        String near = a.queues().createTemporary(QueueType.FIFO).name();
        TemporaryQueue far = b.createTemporary(QueueType.FIFO);
        a.queues().bind(QueueBinding.of(near, "quakes.#"));
        b.bind(QueueBinding.of(far.name(), "quakes.#"));
        b.configure(QueueSpec.builder(far.name()).maxDepth(1).build());
        bind("c", "jobs", "quakes.#");

        a.queues().sendVia("quakes.strong", QueueMessage.of(1), SendStrategy.ROUND_ROBIN);
        a.queues().sendVia("quakes.strong", QueueMessage.of(2), SendStrategy.ROUND_ROBIN);
        a.queues().sendVia("quakes.strong", 3);
        a.topics().publish(sure(4));
        world.advance(200);
        assertThat(waiting("c", "jobs")).containsExactly(1, 2, 3, 4);
        assertThat(waiting("b", far.name())).containsExactly(4);

        a.topics().publish(sure(5));
        world.advance(200);
        assertThat(far.ended()).isCompletedExceptionally();
    }

    private void sendTwenty(SendStrategy strategy) {
        bind("b", "q", "quakes.#");
        bind("c", "q", "quakes.#");
        for (int i = 0; i < 20; i++) {
            world.client("a").queues().sendVia("quakes.strong", QueueMessage.of(i), strategy);
            world.advance(20);
        }
    }

    @Test
    void loadBalancingAvoidsAClusterThatTakesNoMore() {
        chain(QUAKES);
        world.client("b").queues().create(QueueSpec.builder("q").maxDepth(1).build());
        sendTwenty(SendStrategy.LOAD_BALANCED);
        assertThat(waiting("c", "q")).hasSize(18);

        List<Integer> atB = consume("b", "q");
        world.advance(6_000);
        sendTwenty(SendStrategy.LOAD_BALANCED);
        assertThat(atB).hasSize(12);
    }

    @Test
    void randomSelectionDoesNotRotate() {
        chain(QUAKES);
        sendTwenty(SendStrategy.RANDOM_SELECTION);
        assertThat(waiting("c", "q")).hasSizeLessThan(20).map(i -> i % 2).contains(0, 1);
    }
}
