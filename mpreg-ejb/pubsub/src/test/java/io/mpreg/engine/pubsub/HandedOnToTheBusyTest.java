package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A full group member dropped handed-over and new messages, although its policy was BLOCK or
 * another member had room.
 */
class HandedOnToTheBusyTest {

    private static final int BUFFER = 4;
    private static final Duration LOOK = Duration.ofMillis(10);
    private static final NodeInfo NODE = new NodeInfo("n", "c", "test");

    private final VirtualTime time = new VirtualTime();
    private final Exchange exchange =
            new Exchange(
                    PubSubTestSettings.buffer(BUFFER),
                    NODE,
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, new Random(1)),
                    new UnifiedRouter(NODE),
                    Monitor.OFF);
    private final TopicClient client =
            exchange.client(
                    new ClientContext(
                            Caller.local("test"),
                            Codecs.plain(),
                            new Gate(GateSettings.defaults()),
                            Runnable::run));
    private final List<String> got = new ArrayList<>();

    @AfterEach
    void close() {
        exchange.close();
    }

    /* No member reads before it gets credit. */
    private Subscription member(SlowConsumerPolicy policy) {
        return member(policy, GroupChoice.ROUND_ROBIN);
    }

    private Subscription member(SlowConsumerPolicy policy, GroupChoice choice) {
        SubscriptionSpec spec =
                SubscriptionSpec.of("a").group("g", choice).keyHeader("k").onSlow(policy).credit(0);
        return client.<Payload>subscribe(
                spec, Payload.class, message -> got.add(message.payload().text()));
    }

    private void publish(int from, int to) {
        for (int i = from; i < to; i++) {
            Publication publication = Publication.on("a").payload(Payload.json("" + i));
            client.publishAsync(publication.header("k", "k"));
        }
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    private long dropped() {
        return exchange.statistics().dropped().values().stream().mapToLong(n -> n).sum();
    }

    @Test
    void handoverPrefersMembersWithRoom() {
        Subscription full = member(SlowConsumerPolicy.DROP_OLDEST);
        publish(0, BUFFER);
        Subscription leaving = member(SlowConsumerPolicy.DROP_OLDEST);
        publish(BUFFER, 2 * BUFFER);
        Subscription empty = member(SlowConsumerPolicy.DROP_OLDEST);
        leaving.close();
        assertThat(dropped()).isZero();
        empty.request(100);
        assertThat(got).containsExactlyElementsOf(numbers(BUFFER, 2 * BUFFER));
        full.request(100);
        assertThat(got).hasSize(2 * BUFFER);
    }

    @Test
    void publicationsPreferMembersWithRoom() {
        Subscription full = member(SlowConsumerPolicy.DROP_OLDEST);
        publish(0, BUFFER);
        Subscription empty = member(SlowConsumerPolicy.BLOCK);
        publish(BUFFER, 2 * BUFFER);
        assertThat(dropped()).isZero();
        full.request(100);
        empty.request(100);
        assertThat(got).containsExactlyInAnyOrderElementsOf(numbers(0, 2 * BUFFER));
    }

    @Test
    void handoverWaitsForABlockingMember() {
        Subscription busy = member(SlowConsumerPolicy.BLOCK);
        publish(0, BUFFER);
        Subscription leaving = member(SlowConsumerPolicy.BLOCK);
        publish(BUFFER, 2 * BUFFER);
        leaving.close();
        for (int i = 0; i < 2 * BUFFER; i++) {
            // Longer than the block time in total, but with progress in between.
            busy.request(1);
            time.advance(PubSubSettings.defaults().blockTime().minus(LOOK));
        }
        assertThat(got).containsExactlyElementsOf(numbers(0, 2 * BUFFER));
        assertThat(dropped()).isZero();
    }

    @Test
    void handoverTimesOut() {
        member(SlowConsumerPolicy.BLOCK);
        publish(0, BUFFER);
        Subscription leaving = member(SlowConsumerPolicy.BLOCK);
        publish(BUFFER, 2 * BUFFER);
        leaving.close();
        time.advance(PubSubSettings.defaults().blockTime().minus(LOOK));
        assertThat(dropped()).isZero();
        time.advance(LOOK.multipliedBy(2));
        assertThat(exchange.statistics().dropped())
                .containsEntry(DropReason.BLOCKED, (long) BUFFER);
    }

    @Test
    void handoverWithoutMembersCountsDrops() {
        Subscription busy = member(SlowConsumerPolicy.BLOCK);
        publish(0, BUFFER);
        Subscription leaving = member(SlowConsumerPolicy.BLOCK);
        publish(BUFFER, 2 * BUFFER);
        leaving.close();
        busy.close();
        time.advance(LOOK);
        assertThat(exchange.statistics().dropped())
                .containsEntry(DropReason.NO_MEMBER, (long) BUFFER);
    }

    @Test
    void whereNobodyHasRoomThePolicyDecides() {
        member(SlowConsumerPolicy.DROP_NEWEST);
        publish(0, BUFFER);
        Subscription leaving = member(SlowConsumerPolicy.DROP_NEWEST);
        publish(BUFFER, 2 * BUFFER);
        leaving.close();
        assertThat(exchange.statistics().dropped()).containsEntry(DropReason.NEWEST, (long) BUFFER);
    }

    @Test
    void stickyMessagesStayWithTheirMember() {
        Subscription one = member(SlowConsumerPolicy.DROP_OLDEST, GroupChoice.STICKY);
        Subscription two = member(SlowConsumerPolicy.DROP_OLDEST, GroupChoice.STICKY);
        publish(0, BUFFER + 3);
        assertThat(exchange.statistics().dropped()).containsEntry(DropReason.OLDEST, 3L);
        one.request(100);
        two.request(100);
        assertThat(got).containsExactlyElementsOf(numbers(3, BUFFER + 3));
    }
}
