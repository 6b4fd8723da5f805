package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pending messages were limited for each subscriber, but not for the node. */
@Tag("slow")
class WaitingMessagesInMemoryTest {

    private static final int SIZE = 900_000;
    private static final long LIMIT = 32 << 20;

    private final VirtualTime time = new VirtualTime();
    private final MemoryBudget memory = new MemoryBudget(LIMIT, Runnable::run);
    private final Exchange exchange =
            new Exchange(
                    PubSubSettings.defaults(),
                    new NodeInfo("n", "c", "test"),
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, new Random(1)),
                    new UnifiedRouter(new NodeInfo("n", "c", "test")),
                    Monitor.OFF,
                    memory,
                    ExchangeNeighbours.NONE);
    private final TopicClient client =
            exchange.client(
                    new ClientContext(
                            Caller.local("test"),
                            new PayloadCodec(),
                            new Gate(GateSettings.defaults()),
                            Runnable::run));
    private final List<String> got = new ArrayList<>();

    @AfterEach
    void close() {
        exchange.close();
    }

    private static Payload large() {
        return new Payload("application/x", new byte[SIZE]);
    }

    private long dropped(DropReason reason) {
        return exchange.statistics().dropped().get(reason);
    }

    private Subscription subscribe(SubscriptionSpec spec) {
        return client.<Payload>subscribe(spec, Payload.class, message -> got.add(message.topic()));
    }

    @Test
    void isBoundedForAbsentNames() {
        for (int i = 0; i < 15; i++) {
            subscribe(SubscriptionSpec.of("t." + i).durable("d" + i)).close();
        }
        for (int i = 0; i < 460; i++) {
            client.publish("t." + i % 15, large());
            assertThat(memory.used()).isLessThan(LIMIT + 2 * SIZE);
        }
        assertThat(dropped(DropReason.MEMORY)).isPositive();
        // The newest messages remain.
        subscribe(SubscriptionSpec.of("t.3").durable("d3"));
        assertThat(got).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"DROP_OLDEST", "DROP_NEWEST", "BLOCK", "DISCONNECT"})
    void isBoundedForStalledSubscribers(SlowConsumerPolicy policy) {
        List<Subscription> all = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            all.add(subscribe(SubscriptionSpec.of("t." + i).credit(1).onSlow(policy)));
        }
        for (int i = 0; i < 240; i++) {
            client.publish("t." + i % 60, large());
        }
        time.advance(Duration.ofSeconds(1));
        assertThat(memory.used()).isLessThan(LIMIT + 60 * SIZE);
        assertThat(dropped(DropReason.MEMORY)).isPositive();
        boolean ended = all.stream().anyMatch(one -> one.ended().toCompletableFuture().isDone());
        assertThat(ended).isEqualTo(policy == SlowConsumerPolicy.DISCONNECT);
    }

    @Test
    void countsOnceHoweverManyItWaitsFor() {
        for (int i = 0; i < 60; i++) {
            subscribe(SubscriptionSpec.of("t").credit(0));
        }
        for (int i = 0; i < 10; i++) {
            client.publish("t", large());
        }
        time.advance(Duration.ofSeconds(1));
        assertThat(dropped(DropReason.MEMORY)).isZero();
        assertThat(memory.usedByAccount().get("pubsub.messages")).isBetween(10L * SIZE, 11L * SIZE);
        exchange.close();
        time.advance(Duration.ofSeconds(1));
        assertThat(memory.usedByAccount().get("pubsub.messages")).isZero();
    }

    @Test
    void sparesSmallBuffers() {
        subscribe(SubscriptionSpec.of("quick.#"));
        Subscription small = subscribe(SubscriptionSpec.of("small").credit(0));
        subscribe(SubscriptionSpec.of("t").credit(0));
        client.publish("small", "1");
        for (int i = 0; i < 100; i++) {
            client.publish("t", large());
            client.publish("quick." + i, large());
        }
        assertThat(got).hasSize(100);
        small.request(1);
        assertThat(got).hasSize(101).endsWith("small");
    }

    @Test
    void makesRoomForOthersByTheBacklog() {
        MemoryAccount others = memory.account("others");
        for (int i = 0; i < 20; i++) {
            client.publish("t." + i, large());
        }
        assertThat(memory.usedByAccount().get("pubsub.backlog")).isGreaterThan(17L * SIZE);
        assertThat(others.reserve(LIMIT / 3)).isTrue();
        // A refused publisher may retry soon.
        boolean firstAttempt = others.reserve(LIMIT / 3);
        assertThat(firstAttempt || others.reserve(LIMIT / 3)).isTrue();
        assertThat(memory.usedByAccount().get("pubsub.backlog")).isLessThan(LIMIT / 3);
        assertThat(exchange.statistics().backlogMessages()).isPositive();
    }

    @Test
    void refusesWhatMustBeKeptWhenThereIsNoRoom() {
        memory.account("others").add(LIMIT);
        Publication publication = Publication.on("t").payload(large());
        client.publish(publication);
        assertThatThrownBy(() -> client.publish(publication.guarantee(Guarantee.AT_LEAST_ONCE)))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED))
                .hasMessageContaining("mpreg.node.memory");
    }

    @Test
    void isLeftToTheirStoreByPersistentNames(@TempDir Path data) throws Exception {
        BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
        SubscriptionSpec spec = SubscriptionSpec.of("t").durable("d").persistent(true);
        int messages = 60;
        try (ThreadedNode node =
                ThreadedNode.withClients(data, WaitingMessagesInMemoryTest::small)) {
            node.direct.topics().<Payload>subscribe(spec, Payload.class, message -> {}).close();
            for (int i = 0; i < messages; i++) {
                Payload payload = new Payload("application/x", new byte[SIZE + i]);
                Publication publication = Publication.on("t").payload(payload);
                node.direct.topics().publish(publication.guarantee(Guarantee.AT_LEAST_ONCE));
            }
            assertThat(node.node.exchange().statistics().dropped().get(DropReason.MEMORY)).isZero();
            try (Subscription some =
                    node.direct
                            .topics()
                            .<Payload>subscribe(
                                    spec.credit(20),
                                    Payload.class,
                                    message -> sizes.add(message.payload().size()))) {
                for (int i = 0; i < 20; i++) {
                    assertThat(sizes.poll(5, TimeUnit.SECONDS))
                            .as("message " + i)
                            .isEqualTo(SIZE + i);
                }
                assertThat(some.replayed()).isEqualTo(messages);
            }
        }
        try (ThreadedNode node =
                ThreadedNode.withClients(data, WaitingMessagesInMemoryTest::small)) {
            node.direct
                    .topics()
                    .<Payload>subscribe(
                            spec, Payload.class, message -> sizes.add(message.payload().size()));
            for (int i = 20; i < messages; i++) {
                assertThat(sizes.poll(5, TimeUnit.SECONDS)).as("message " + i).isEqualTo(SIZE + i);
            }
        }
    }

    private static NodeSettings small(NodeSettings all) {
        return RecordCopy.of(all).with("memory", LIMIT).build();
    }
}
