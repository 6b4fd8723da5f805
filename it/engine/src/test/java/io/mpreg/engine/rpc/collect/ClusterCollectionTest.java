package io.mpreg.engine.rpc.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.pubsub.spi.TopicCollector;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The awaited events of three nodes, of which the clock of b is an hour ahead. */
class ClusterCollectionTest {

    private static final String OF_A = "mpreg.durable.node.awaited-events-a";
    private static final String REPLICATED = "mpreg.durable.node.awaited-events";

    private final RegistrySteps lab =
            new RegistrySteps(1, "mpreg.pubsub.durable-messages", "2").form("a", "b", "c");

    @AfterEach
    void stop() {
        lab.close();
    }

    private AwaitedTopics open(String id, boolean replicated, Wait... stored) {
        return Wait.open(lab, id, replicated, List.of(stored));
    }

    private Wait at(String id, String pattern) {
        return Wait.at(lab, id, pattern);
    }

    private Wait add(AwaitedTopics topics, String submitter, String pattern) {
        Wait wait = at(submitter, pattern);
        lab.await(topics.add(wait));
        return wait;
    }

    @Test
    void aNodeGetsWhatWasStoredAtItsDeathAndWhatWasPublishedWhileItWasDown() {
        Wait wait = add(open("a", false), "a", "t");
        wait.stage = new CompletableFuture<>();
        lab.publish("b", "t", 1);
        lab.cutPower("a");
        lab.publish("c", "t", 2);
        lab.application("b").topics().publish(Publication.on("t").payload(3));
        lab.pass(1_000);
        wait.got.clear();

        lab.launch("a");
        List<String> caughtUp =
                lab.await(
                        open("a", false, wait).caughtUp().thenApply(done -> List.copyOf(wait.got)));

        assertThat(caughtUp).containsExactlyInAnyOrder("1", "2", "3");
    }

    @Test
    void theNextKeeperGetsWhatWasPublishedWhileThereWasNone() {
        AwaitedTopics probe = open("a", true);
        Wait wait = add(probe, "c", "t");
        probe.close();
        String keeper = lab.at("a").info(REPLICATED).orElseThrow().leader().orElseThrow();
        lab.await(open(keeper, true, wait).caughtUp());
        wait.stage = new CompletableFuture<>();
        lab.publish("b", "t", 1);

        lab.cutPower(keeper);
        String next = lab.running().iterator().next();
        lab.publish(next, "t", 2);
        wait.got.clear();
        lab.await(open(next, true, wait).caughtUp());

        assertThat(wait.got).containsExactly("1", "2");
    }

    @Test
    void aMessageThatTheQueuesNextNodeRepeatsStillWaitsForItsStage() {
        AwaitedTopics probe = open("a", true);
        Wait wait = add(probe, "a", "t");
        probe.close();
        String leader = lab.at("a").info(REPLICATED).orElseThrow().leader().orElseThrow();
        String keeper = leader.equals("a") ? "c" : "a";
        AwaitedTopics topics = open(keeper, true, wait);
        wait.stage = new CompletableFuture<>();
        lab.publish("b", "t", 1);
        lab.await(topics.caughtUp());
        topics.remove(wait);

        lab.cutPower(leader);
        lab.await(topics.caughtUp());
        topics.close();
        lab.pass(100);
        lab.await(open(keeper, true, wait).caughtUp());

        assertThat(wait.got).containsExactly("1", "1");
    }

    @Test
    void theFirstWaitOfReplicatedRequestsNeedsOnlyTheMajorityThatHasThem() {
        lab.at("a").create(QueueSpec.builder("requests").replicas(3).build());
        lab.cutPower("c");
        lab.pass(5_000);

        add(open("a", true), "a", "t");

        assertThat(lab.at("a").info(REPLICATED).orElseThrow().settings().replicas()).isEqualTo(3);
    }

    @Test
    void aLaterPublicationCountsWhateverTheClocksSay() {
        AwaitedTopics topics = open("a", true);
        add(topics, "a", "t");
        lab.pass(700);
        Wait wait = at("b", "t");
        assertThat(topics.add(wait)).isCompleted();

        lab.publish("c", "t", 1);
        lab.await(topics.caughtUp());

        assertThat(wait.got).containsExactly("1");
    }

    @Test
    void aMessageIsDatedByTheClockOfItsStore() {
        AwaitedTopics own = open("a", false);
        AwaitedTopics replicated = open("a", true);
        Wait ofOwn = add(own, "a", "t");
        Wait ofReplicated = add(replicated, "a", "t");
        long wall = lab.platform("a").clock().millis();

        lab.publish("b", "t", 1);
        lab.pass(100);

        assertThat(ofOwn.timestamp - wall).isBetween(0L, CollectedTopics.CLOCK_LAG.toMillis());
        assertThat(ofReplicated.timestamp - wall).isEqualTo(Duration.ofHours(1).toMillis());
    }

    @Test
    void anUnreadEarlierPublicationDoesNotCountIfItIsOfTheSameNodeOrClearlyOlder() {
        AwaitedTopics former = open("a", true);
        Wait first = add(former, "a", "t");
        former.close();
        lab.publish("b", "t", 1);
        lab.pass(CollectedTopics.CLOCK_LAG.toMillis() + 2_000);
        lab.publish("c", "t", 2);
        Wait second = at("c", "t");
        lab.publish("c", "t", 3);

        lab.await(open("b", true, first, second).caughtUp());

        assertThat(first.got).containsExactly("1", "2", "3");
        assertThat(second.got).containsExactly("3");
    }

    @Test
    void theFullNameOfAnAbsentNodeRefusesGuaranteedPublicationsUntilItIsDeleted() {
        Wait wait = add(open("a", false), "a", "t");
        assertThatThrownBy(() -> lab.at("b").delete(OF_A)).hasMessageContaining("reserved");
        lab.cutPower("a");

        IntStream.range(0, 20).forEach(n -> lab.publish("c", "t", n));

        assertThatThrownBy(() -> lab.publish("c", "t", 20))
                .hasMessageContainingAll("node 'a'", "delete the queue");
        assertThat(wait.got).isEmpty();
        assertThat(lab.at("b").info(OF_A).orElseThrow().stats().depth()).isEqualTo(20);
        assertThat(lab.at("b").delete(OF_A)).isTrue();
        lab.publish("c", "t", 20);
    }

    @Test
    void aNewPatternIsRefusedInAMinorityAndCollectedAfterIt() {
        AwaitedTopics topics = open("a", false);
        add(topics, "a", "old");
        lab.isolate("a");
        Wait wait = at("a", "new");

        assertThatThrownBy(() -> lab.await(topics.add(wait))).hasMessageContaining("not current");
        lab.heal();
        lab.publish("b", "new", 1);
        lab.await(topics.caughtUp());

        assertThat(wait.got).containsExactly("1");
    }

    @Test
    void aFormerKeeperRemovesNoPatternOfItsSuccessor() {
        TopicCollector former = Wait.source(lab.node("a")).replicated(3, new Deaf());
        TopicPattern shared = TopicPattern.of("t");
        former.collect(List.of(shared), Set.of(), true);
        add(open("b", true), "b", "t");
        lab.pass(6_000);

        assertThat(former.collect(List.of(), Set.of(shared), true).patterns())
                .containsExactly(shared);
    }

    @Test
    void theEndOfACommandOnAnotherNodeIsKept() {
        AwaitedTopics topics = open("a", false);
        Wait wait = add(topics, "a", "mpreg.rpc.command.*.completed");
        assertThat(lab.node("b").router().commandsAwaitedElsewhere()).isTrue();
        lab.cutPower("a");
        RpcClient rpc = lab.application("b").rpc();
        rpc.register(FunctionSpec.named("f"), call -> 1);

        lab.await(rpc.executeAsync(RpcRequest.of(Command.of("c", "f"))));
        lab.pass(5_000);
        lab.launch("a");
        lab.await(open("a", false, wait).caughtUp());

        assertThat(wait.got).singleElement().asString().endsWith(":c.completed");
    }

    /** A listener that wants nothing. */
    private static final class Deaf implements TopicCollector.Listener {
        @Override
        public CompletionStage<?> take(TopicCollector.Collected message) {
            return null;
        }

        @Override
        public void interrupted() {}
    }
}
