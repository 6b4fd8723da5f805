package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FederatedQueuesTest extends FederationFixture {

    private static final FederationRule JOBS = FederationRule.of("jobs", "jobs.#");

    @Test
    void aSendGoesToTheClusterThatItNamesOrThatAloneHasTheQueue() {
        QueueClient a = chain(JOBS).queues();
        world.client("c").queues().create(QueueSpec.named("jobs.print"));
        world.advance(1_100);

        SendReceipt receipt = a.send("jobs.print", QueueMessage.of(1).priority(-3).topic("t"));
        a.send("jobs.print", QueueMessage.of(2).header("targetCluster", "b"));
        a.send("jobs.print", QueueMessage.of(3).header("targetCluster", "a"));
        a.send("jobs.print", 4);
        world.advance(50);

        assertThat(world.client("c").queues().browse("jobs.print", 9))
                .singleElement()
                .extracting(
                        WaitingMessage::messageId, WaitingMessage::priority, WaitingMessage::topic)
                .containsExactly(receipt.messageId(), -3, Optional.of("t"));
        assertThat(waiting("b", "jobs.print")).containsExactly(2);
        assertThat(waiting("a", "jobs.print")).containsExactly(3, 4);
        assertFails(
                ErrorCode.FORBIDDEN,
                "no federation rule",
                () -> a.send("other", QueueMessage.of(5).header("targetCluster", "b")));
    }

    @Test
    void withoutALinkASendWaitsIfItsClusterIsCertainAndIsRefusedIfNot() {
        QueueClient a =
                start(
                                "a",
                                "b c",
                                JOBS.kinds(FederationKind.QUEUE).to("b").mapPrefix("jobs", "work"),
                                FederationRule.of("any", "any").kinds(FederationKind.QUEUE))
                        .queues();
        a.send("jobs.print", QueueMessage.of(1).delay(Duration.ofSeconds(3)));
        assertFails(ErrorCode.UNAVAILABLE, "targetCluster", () -> a.send("any", 2));
        world.advance(2_000);
        QueueClient b = start("b", "a").queues();
        world.advance(100);
        List<Integer> got = new ArrayList<>();
        b.consume("work.print", Integer.class, delivery -> got.add(delivery.body()));

        world.advance(500);
        assertThat(got).isEmpty();
        world.advance(1_000);
        assertThat(got).containsExactly(1);
    }

    @Test
    void theSelectorOfAnotherClusterLeavesMessagesOutWithoutDeadLetters() {
        MpregClient a = chain(JOBS);
        QueueClient b = world.client("b").queues();
        b.create(QueueSpec.named("q"));
        b.bind(QueueBinding.of("q", "jobs.*").selector("kind = 'x'"));
        world.advance(100);
        Publication kept = Publication.on("jobs.new").guarantee(Guarantee.AT_LEAST_ONCE);

        a.queues().sendVia("jobs.new", 0);
        a.queues()
                .sendVia(
                        "jobs.new",
                        QueueMessage.of(1).header("kind", "x"),
                        SendStrategy.FANOUT_ALL);
        a.topics().publish(kept.payload(2));
        a.topics()
                .publish(kept.payload(3).header("kind", "x").copies(CopyOptions.NONE.priority(7)));
        world.advance(100);

        assertThat(waiting("b", "q")).containsExactly(1, 3);
        assertThat(b.browse("q", 9).get(1).priority()).isEqualTo(7);
        assertThat(a.queues().deadLetters("mpreg.federation.link.b", 9)).isEmpty();
    }

    @Test
    void aSendByTopicReachesBoundQueuesOfOtherClustersByItsStrategy() {
        MpregClient a = chain(JOBS);
        bind("b", "q", "jobs.*");
        bind("c", "q", "jobs.*");
        upTo(4).forEach(
                        i ->
                                a.queues()
                                        .sendVia(
                                                "jobs.new",
                                                QueueMessage.of(i),
                                                SendStrategy.ROUND_ROBIN));
        bind("a", "q", "jobs.*");
        a.queues().sendVia("jobs.new", QueueMessage.of(4), SendStrategy.ROUND_ROBIN);
        assertThat(a.queues().sendVia("jobs.new", 5).queues())
                .containsExactly("q", "mpreg.federation.link.b", "mpreg.federation.link.c");
        world.advance(50);

        assertThat(waiting("a", "q")).containsExactly(4, 5);
        assertThat(waiting("b", "q")).containsExactly(0, 2, 5);
        assertThat(waiting("c", "q")).containsExactly(1, 3, 5);
        assertThat(a.explain("jobs.new", RouteKind.QUEUE).receivers()).hasSize(3);
        assertFails(
                ErrorCode.NOT_FOUND, "no binding", () -> a.queues().sendVia("jobs.not.bound", 6));
    }

    @Test
    void aForbiddenMessageBecomesADeadLetterThatAnOperatorCanSendAgain() {
        QueueClient a = start("a", "b", JOBS.to("b").kinds(FederationKind.QUEUE)).queues();
        accepting(
                "b",
                new NeighbourSettings(
                        List.of(),
                        "",
                        Map.of(FederationKind.QUEUE, List.of(TopicPattern.of("jobs.open"))),
                        Map.of(),
                        0,
                        1));
        upTo(9).forEach(i -> a.send(i == 4 ? "jobs.closed" : "jobs.open", i));
        world.advance(500);
        String link = "mpreg.federation.link.b";
        assertThat(waiting("b", "jobs.open")).containsExactly(0, 1, 2, 3, 5, 6, 7, 8);
        assertThat(a.deadLetters(link, 9))
                .singleElement()
                .satisfies(dead -> assertThat(dead.reason()).contains("MPREG-1403", "jobs.closed"));

        world.kill("b");
        start("b", "a");
        assertThat(world.await(a.redriveAsync(link, RedriveSpec.of(List.of())))).isEqualTo(1);
        world.advance(500);
        assertThat(waiting("b", "jobs.closed")).containsExactly(4);
        assertFails(
                ErrorCode.FORBIDDEN,
                "belongs to the node",
                () -> a.bind(QueueBinding.of(link, "#")));
        assertFails(
                ErrorCode.FORBIDDEN,
                "belongs to the node",
                () -> a.configure(QueueSpec.named(link)));
    }

    @Test
    void deletingTheLinkQueueOfARetiredClusterEndsTheStoringForIt() {
        MpregClient a = chain(QUAKES);
        world.kill("c");
        world.advance(100);
        assertThat(a.topics().publish(sure(1)).queues()).containsExactly("mpreg.federation.link.c");
        world.advance(10);

        a.queues().delete("mpreg.federation.link.c");
        world.advance(2_000);
        assertThat(a.topics().publish(sure(2)).queues()).isEmpty();
    }

    @Test
    void aTransactionSendsToOtherClustersOnlyWithItsCommit() {
        TransactionClient a = chain(JOBS).transactions();
        bind("c", "jobs.print", "jobs.*");
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        Ulid id = operations.nextId();
        a.prepare(
                id,
                List.of(
                        operations.send(
                                "jobs.print", QueueMessage.of(0).header("targetCluster", "c")),
                        operations.sendVia("jobs.new", QueueMessage.of(1), SendStrategy.FANOUT_ALL),
                        operations.publish(
                                Publication.on("jobs.new")
                                        .payload(2)
                                        .guarantee(Guarantee.AT_LEAST_ONCE))));
        world.advance(50);
        assertThat(waiting("c", "jobs.print")).isEmpty();

        a.commit(id);
        world.advance(50);
        assertThat(waiting("c", "jobs.print")).isEqualTo(upTo(3));
    }
}
