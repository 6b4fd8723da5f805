package io.mpreg.engine.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.mpreg.api.Correlation;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.monitor.ActiveOperation;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.EventPage;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MemberFigures;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.SystemPair;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.node.SimulatedNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The monitor of three whole nodes. */
@Tag("slow")
class ClusterMonitorTest {

    @TempDir Path data;
    private SimulatedNodes nodes;

    @BeforeEach
    void start() {
        nodes = new SimulatedNodes(1, data).inMemory();
        nodes.start(nodes.network().group("a").clockOffset(Duration.ofHours(1)));
        nodes.start(nodes.network().group("b").clockOffset(Duration.ofHours(-1)));
        nodes.start("c");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private MonitorClient monitor(String node) {
        return nodes.client(node).monitor();
    }

    private void settle() {
        nodes.advance(Duration.ofMillis(200));
    }

    /* A publication on c makes a listener on a call a function on b, which publishes. */
    private void chain(int times) {
        MpregClient a = nodes.client("a");
        MpregClient b = nodes.client("b");
        b.rpc()
                .register(
                        FunctionSpec.named("tax"),
                        call -> {
                            b.topics().publish("taxes.computed", 1);
                            return 1;
                        });
        a.topics()
                .subscribe(
                        "orders.*",
                        Integer.class,
                        message -> a.rpc().executeAsync(RpcRequest.of(Command.of("t", "tax"))));
        settle();
        for (int i = 0; i < times; i++) {
            nodes.client("c")
                    .topics()
                    .publish(
                            Publication.on("orders.placed").payload(i).correlationId("order-" + i));
            // Gossip carries the hybrid clock back to c.
            nodes.advance(Duration.ofSeconds(2));
        }
    }

    @Test
    void aTimelineIsInCausalOrderWhateverTheClocksSay() {
        chain(1);
        for (String node : List.of("a", "b", "c")) {
            assertThat(monitor(node).timelineOfCorrelation("order-0"))
                    .extracting(event -> event.node() + " " + event.type())
                    .containsExactly(
                            "c message.published",
                            "a message.delivered",
                            "a rpc.started",
                            "a rpc.command.started",
                            "b rpc.function.started",
                            "b message.published",
                            "a rpc.command.completed",
                            "a rpc.completed");
        }
    }

    @Test
    void pagesOfASearchHaveEachEventOnceNewestFirst() {
        chain(5);
        EventQuery query = EventQuery.all().type(" Message.Published ").limit(3);
        EventPage page = monitor("a").search(query);
        List<MonitorEvent> all = new ArrayList<>(page.events());
        while (page.cursor().isPresent()) {
            nodes.client("b").topics().publish("later", 1);
            page = monitor("b").search(query.cursor(page.cursor().get()));
            all.addAll(page.events());
        }
        assertThat(all)
                .extracting(event -> event.node() + event.correlationId().substring(6))
                .containsExactly("b4", "c4", "b3", "c3", "b2", "c2", "b1", "c1", "b0", "c0");
    }

    @Test
    void everyConditionOfASearchActs() {
        chain(3);
        EventQuery all = EventQuery.all();
        assertThat(monitor("a").search(all.topic("taxes.#")).events()).hasSize(3);
        assertThat(monitor("a").search(all.system(MpregSystem.RPC).node("b")).events()).hasSize(3);
        assertThat(monitor("a").search(all.success(false)).events()).isEmpty();
        MonitorEvent middle = monitor("a").search(all.node("c").topic("")).events().get(1);
        assertThat(
                        monitor("a")
                                .search(all.since(middle.timestamp()).until(middle.timestamp()))
                                .events())
                .containsExactly(middle);
        Map.of(
                        "topic",
                        all.topic("a..b"),
                        "cursor",
                        all.cursor("7"),
                        "limit",
                        all.limit(0),
                        "since",
                        all.since(Instant.MAX).until(Instant.EPOCH))
                .forEach(
                        (field, query) ->
                                assertThatThrownBy(() -> monitor("a").search(query))
                                        .isInstanceOf(MpregRequestException.class)
                                        .hasMessageContaining(field));
    }

    @Test
    void pairsAreCountedOnceOnAllNodes() {
        chain(3);
        for (String node : List.of("a", "c")) {
            assertThat(monitor(node).pairs().items())
                    .extracting(SystemPair::from, SystemPair::to, SystemPair::count)
                    .containsExactly(
                            tuple(MpregSystem.RPC, MpregSystem.PUBSUB, 3L),
                            tuple(MpregSystem.PUBSUB, MpregSystem.RPC, 3L));
            nodes.advance(Duration.ofSeconds(6));
        }
    }

    @Test
    void callsDeliveriesAndLoadsAreActiveUntilTheyEnd() {
        MpregClient b = nodes.client("b");
        CompletableFuture<Integer> result = new CompletableFuture<>();
        b.rpc().register(FunctionSpec.named("slow"), call -> result);
        b.rpc().executeAsync(RpcRequest.of(Command.of("s", "slow")).correlationId("x"));
        settle();
        nodes.blocking(() -> b.queues().create(QueueSpec.named("jobs")));
        b.queues()
                .consume(
                        ConsumerSpec.of("jobs"),
                        Integer.class,
                        delivery -> {
                            var unused = result.thenRun(delivery::ack);
                        });
        b.queues().sendAsync("jobs", QueueMessage.of(1).correlationId("y"));
        settle();
        List<ActiveOperation> seen = new ArrayList<>();
        Correlation.run(
                "z",
                () ->
                        b.cache("prices")
                                .getOrLoad(
                                        "k",
                                        Boolean.class,
                                        key ->
                                                seen.addAll(
                                                        monitor("a")
                                                                .active(Optional.empty(), 10)
                                                                .items()),
                                        PutOptions.NONE));

        assertThat(seen)
                .extracting(
                        one ->
                                String.join(
                                        " ",
                                        one.node(),
                                        one.type(),
                                        one.name(),
                                        one.correlationId()))
                .containsExactly("b call slow x", "b delivery jobs y", "b load prices z");
        assertThat(monitor("c").active(Optional.empty(), 1).items())
                .extracting(ActiveOperation::name)
                .containsExactly("slow");
        assertThat(monitor("c").active(Optional.of(MpregSystem.QUEUE), 9).items())
                .extracting(ActiveOperation::name)
                .containsExactly("jobs");
        result.complete(1);
        settle();
        assertThat(monitor("a").active(Optional.empty(), 10).items()).isEmpty();
    }

    @Test
    void aSilentMemberIsNamed() {
        chain(1);
        nodes.network().pause("b");
        ClusterAnswer<MonitorEvent> timeline =
                monitor("a").timeline(TimelineKey.CORRELATION, "order-0");
        assertThat(timeline.unanswered()).containsExactly("b");
        assertThat(timeline.items()).extracting(MonitorEvent::node).containsOnly("a", "c");
        assertThat(monitor("a").search(EventQuery.all()).unanswered()).containsExactly("b");
        assertThat(monitor("a").members().items())
                .extracting(MemberFigures::node)
                .containsExactly("a", "c");
        assertThatThrownBy(() -> monitor("a").requests(Optional.of("s-1"), 1))
                .hasMessageContaining("[b]");
    }

    @Test
    void aCrashedMemberRaisesAnAlertUntilItReturnsAndAStoppedOneDoesNot() {
        List<String> topics = new ArrayList<>();
        nodes.client("a")
                .topics()
                .subscribe(
                        "mpreg.monitoring.alert.*.member_missing",
                        Payload.class,
                        message -> topics.add(message.topic()));
        nodes.stop("c");
        settle();
        nodes.kill("b");
        nodes.advance(Duration.ofSeconds(20));
        assertThat(monitor("a").health().status()).isEqualTo(HealthStatus.DEGRADED);
        assertThat(monitor("a").health().reasons())
                .anyMatch(reason -> reason.startsWith("Member 'b' has been missing for "));
        assertThat(monitor("a").alerts().items())
                .filteredOn(alert -> alert.type().equals("member_missing"))
                .extracting(Alert::subject)
                .containsExactly("b");

        nodes.start("b").advance(Duration.ofSeconds(20));
        assertThat(monitor("a").health().status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(topics)
                .containsExactly(
                        "mpreg.monitoring.alert.warning.member_missing",
                        "mpreg.monitoring.alert.resolved.member_missing");
    }

    @Test
    void deadLettersAndOldMessagesRaiseAlertsThatAnyNodeLists() {
        QueueClient queues = nodes.client("b").queues();
        nodes.blocking(
                () ->
                        queues.create(QueueSpec.named("bad"))
                                && queues.create(QueueSpec.named("idle")));
        queues.consume(
                ConsumerSpec.of("bad"),
                Integer.class,
                delivery -> delivery.nack(Refusal.deadLetter("no")));
        queues.sendAsync("bad", QueueMessage.of(1));
        queues.sendAsync("idle", QueueMessage.of(1));
        nodes.advance(Duration.ofSeconds(6));
        assertThat(monitor("a").alerts().items())
                .extracting(Alert::type, Alert::subject)
                .containsExactly(tuple("dead_letters", "bad"));
        nodes.advance(Duration.ofSeconds(330));
        assertThat(monitor("a").alerts().items())
                .extracting(Alert::type, Alert::subject)
                .containsExactly(tuple("queue_age", "idle"));
    }

    @Test
    void aChainThroughTheQueueOfAnotherNodeIsCompleteAndCountedOnce() {
        MpregClient a = nodes.client("a");
        MpregClient b = nodes.client("b");
        MpregClient c = nodes.client("c");
        nodes.blocking(() -> a.queues().create(QueueSpec.named("jobs")));
        a.rpc()
                .register(
                        FunctionSpec.named("tax"),
                        call -> {
                            a.cache("taxes").put("k", 1);
                            return 1;
                        });
        c.queues()
                .consume(
                        ConsumerSpec.of("jobs"),
                        Integer.class,
                        delivery -> c.rpc().callAsync("tax").thenRun(delivery::ack));
        b.topics()
                .subscribe(
                        "orders",
                        Integer.class,
                        message -> b.queues().sendAsync("jobs", QueueMessage.of(1)));
        settle();
        String correlation = a.topics().publish("orders", 1).correlationId();
        settle();

        assertThat(b.monitor().timelineOfCorrelation(correlation))
                .extracting(event -> event.node() + " " + event.type())
                .containsExactly(
                        "a message.published",
                        "b message.delivered",
                        "b queue.forwarded",
                        "a queue.enqueued",
                        "a queue.delivered",
                        "c queue.received",
                        "c rpc.started",
                        "c rpc.command.started",
                        "a rpc.function.started",
                        "a cache.put",
                        "c rpc.command.completed",
                        "c rpc.completed",
                        "a queue.acknowledged");
        assertThat(b.monitor().pairs().items())
                .extracting(pair -> pair.from() + ">" + pair.to() + pair.count())
                .containsExactly("RPC>CACHE1", "PUBSUB>QUEUE1", "QUEUE>RPC1");
    }
}
