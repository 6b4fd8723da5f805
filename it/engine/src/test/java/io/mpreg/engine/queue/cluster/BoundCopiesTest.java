package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The copies of publications that bound queues get, and their terms. */
class BoundCopiesTest {

    private static Publication plain(int number) {
        return Publication.on("t.a")
                .payload(Payload.json("" + number))
                .headers(Headers.NONE.withTyped("n", number));
    }

    private static Publication kept(int number) {
        return plain(number).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    private static QueueMessage message(int number) {
        return QueueMessage.of(Payload.json("" + number))
                .headers(Headers.NONE.withTyped("n", number));
    }

    @Test
    void aPublicationAfterTheBindingReachesEachKindOfQueueFromEveryNodeInOrder() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.at("a").create(QueueSpec.named("plain"));
            lab.at("a").create(QueueSpec.builder("replicated").replicas(3).build());
            String temporary = lab.at("a").createTemporary(QueueType.FIFO).name();
            for (String queue : List.of("plain", "replicated", temporary)) {
                for (String node : OwnerSteps.IDS) {
                    TopicClient topics = lab.client(node).topics();
                    lab.at("a").bind(QueueBinding.of(queue, "t.#").all(true));
                    for (int n = 0; n < 40; n++) {
                        var unused = topics.publishAsync(n % 4 < 2 ? plain(n) : kept(n));
                    }
                    lab.pass(300);
                    assertThat(lab.waiting("a", queue))
                            .as(queue + " from " + node)
                            .isEqualTo(numbers(0, 40));
                    lab.at("a").unbind(queue, List.of());
                    lab.at("a").purge(queue);
                }
            }
        }
    }

    @Test
    void aPlainPublicationThatWaitsBehindAGuaranteedOneIsCopiedToo() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.create("a", "q");
            lab.at("a").bind(QueueBinding.of("q", "t.#").all(true));
            lab.launch("d");
            TopicClient topics = lab.client("d").topics();
            var unused = topics.publishAsync(kept(0));
            lab.await(topics.publishAsync(plain(1)));
            lab.pass(300);
            assertThat(lab.waiting("a", "q")).containsExactly(0, 1);
        }
    }

    @Test
    void aSelectorDecidesOnEveryNodeAndAfterARestart() {
        try (OwnerSteps lab =
                new OwnerSteps(
                        1,
                        "mpreg.queue.bindings",
                        "odd t.# selector=(n = 1 OR (n = 3 AND 'a,)' <> '')) all=true, none t.b")) {
            lab.pass(1_000);
            lab.create("a", "high");
            lab.at("a").bind(QueueBinding.of("high", "t.#").all(true).selector("n > 2"));
            String temporary = lab.at("a").createTemporary(QueueType.FIFO).name();
            lab.at("a").bind(QueueBinding.of(temporary, "t.#").all(true).selector("n = 0"));
            fails(
                    ErrorCode.BAD_SELECTOR,
                    () -> lab.at("b").bind(QueueBinding.of("high", "t.#").selector("n >")));
            lab.lose("b");
            lab.rejoin("b");
            lab.settle();

            TopicClient topics = lab.client("b").topics();
            for (int n = 0; n < 5; n++) {
                lab.await(topics.publishAsync(n % 3 == 0 ? plain(n) : kept(n)));
            }
            assertThat(lab.at("c").sendVia("t.a", message(5), SendStrategy.ROUND_ROBIN).queues())
                    .containsExactly("high");
            assertThat(
                            fails(
                                    ErrorCode.NOT_FOUND,
                                    () ->
                                            lab.at("c")
                                                    .sendVia(
                                                            "t.a",
                                                            message(2),
                                                            SendStrategy.FANOUT_ALL)))
                    .hasMessageContaining("selectors");

            assertThat(lab.waiting("a", "high")).containsExactly(3, 4, 5);
            assertThat(lab.waiting("a", "odd")).containsExactly(1, 3);
            assertThat(lab.waiting("a", temporary)).containsExactly(0);
        }
    }

    @Test
    void theCopiesHaveTheirTermsAndSubscribersDoNotWait() {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.at("a").create(QueueSpec.builder("q").type(QueueType.PRIORITY).build());
            lab.at("a")
                    .bind(
                            QueueBinding.of("q", "t.#")
                                    .all(true)
                                    .selector("n <> 9 OR JMSPriority = 9"));
            TopicClient topics = lab.client("c").topics();
            List<Integer> heard = new ArrayList<>();
            topics.subscribe("t.#", Integer.class, one -> heard.add(one.body()));
            Instant later = topics.publish(plain(9)).messageId().instant().plusSeconds(3);
            CopyOptions keyed = CopyOptions.NONE.orderingKey("k,priority=1");

            topics.publish(kept(0).copies(CopyOptions.NONE.priority(9).deliverAt(later)));
            topics.publish(plain(1).copies(keyed));
            topics.publish(kept(2).copies(keyed));
            topics.publish(kept(9).copies(CopyOptions.NONE.priority(5)));
            fails(
                    ErrorCode.BAD_REQUEST,
                    () -> topics.publish(plain(3).header(CopyOptions.HEADER, "delay=1")));

            List<Integer> got = new ArrayList<>();
            lab.at("a")
                    .<Integer>consume(
                            ConsumerSpec.of("q").autoAck(false),
                            Integer.class,
                            one ->
                                    got.add(
                                            one.headers().get(CopyOptions.HEADER).isEmpty()
                                                    ? one.body()
                                                    : -1));
            lab.pass(2_000);
            assertThat(heard).containsExactly(9, 0, 1, 2, 9);
            assertThat(got).containsExactly(9, 1);
            lab.pass(1_500);
            assertThat(got).containsExactly(9, 1, 0);
        }
    }

    @Test
    void aCommitCopiesBySelectorAndDropsTheMessagesOfATemporaryQueueThatHasEnded() {
        try (SimulatedNodes nodes =
                new SimulatedNodes(1, Path.of("unused")).inMemory().start("a", "b", "c")) {
            var queues = nodes.client("a").queues();
            TemporaryQueue open = queues.createTemporary(QueueType.PRIORITY);
            TemporaryQueue closed = queues.createTemporary(QueueType.FIFO);
            queues.bind(QueueBinding.of(open.name(), "t.#").all(true).selector("n > 0"));
            queues.bind(QueueBinding.of(closed.name(), "t.#"));
            List<String> committers = List.of("a", "b");
            for (String node : committers) {
                nodes.client(node)
                        .transactions()
                        .prepare(
                                new Ulid(1, 0),
                                List.of(
                                        new DeferredOperation.Publish(new Ulid(1, 1), kept(0)),
                                        new DeferredOperation.Publish(new Ulid(1, 2), kept(1)),
                                        new DeferredOperation.Publish(
                                                new Ulid(1, 3),
                                                plain(2).copies(CopyOptions.NONE.priority(7))),
                                        new DeferredOperation.Send(
                                                new Ulid(1, 5), open.name(), message(3)),
                                        new DeferredOperation.Send(
                                                new Ulid(1, 6), closed.name(), message(4))));
            }
            closed.close();
            for (String node : committers) {
                TransactionClient transactions = nodes.client(node).transactions();
                assertThat(transactions.commit(new Ulid(1, 0))).isTrue();
                nodes.advance(Duration.ofMillis(200));
                assertThat(queues.browse(open.name(), 9))
                        .extracting(one -> one.payload().text())
                        .containsExactly("2", "1", "3");
                queues.purge(open.name());
            }
            open.close();
            nodes.advance(Duration.ofSeconds(3));
            for (String node : committers) {
                assertThat(nodes.client(node).queues().list()).isEmpty();
            }
        }
    }
}
