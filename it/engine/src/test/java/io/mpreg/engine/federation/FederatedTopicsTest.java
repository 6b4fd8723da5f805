package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.TopicClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FederatedTopicsTest extends FederationFixture {

    @Test
    void aMessageCrossesEachLinkOnceForAllSubscribersAndClustersBehindIt() {
        MpregClient a = chain(QUAKES);
        AtomicInteger deliveries = new AtomicInteger();
        TopicClient c = world.client("c").topics();
        for (int i = 0; i < 1_000; i++) {
            c.subscribe("quakes.*", Integer.class, message -> deliveries.incrementAndGet());
        }
        List<Integer> atB = subscribe("b", "#");
        long frames = world.link("a", "b").framesSent();

        assertThat(a.topics().publish("quakes.strong", 0).matched()).isEqualTo(2);
        world.advance(20);
        assertThat(world.link("a", "b").framesSent()).isEqualTo(frames + 1);
        a.topics().publish(sure(1));
        world.advance(20);

        assertThat(deliveries).hasValue(2_000);
        assertThat(atB).containsExactly(0, 1);
        assertThat(world.link("a", "b").forwarded()).isEqualTo(2);
        assertThat(world.link("c", "b").received()).isEqualTo(2);
        assertThat(world.link("a", "b").p50Ms()).isEqualTo(2);
        assertThat(world.node("a").router().statistics().federated()).isPositive();
    }

    @Test
    void aRunOfPublicationsKeepsItsOrderAndEachOneItsOwnTopicAndHeaders() {
        MpregClient a = chain(QUAKES);
        List<String> got = new ArrayList<>();
        world.client("c")
                .topics()
                .subscribe(
                        "quakes.*",
                        Integer.class,
                        message ->
                                got.add(
                                        message.body()
                                                + " "
                                                + message.topic()
                                                + " "
                                                + message.headers().values().get("depth")));
        world.advance(100);
        long frames = world.link("a", "b").framesSent();
        List<String> sent = new ArrayList<>();
        List<Ulid> ids = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            String topic = i % 7 == 0 ? "quakes.weak" : "quakes.strong";
            Publication one = Publication.on(topic).payload(i).header("depth", "d" + i / 3);
            ids.add(
                    a.topics()
                            .publish(i == 199 ? one.guarantee(Guarantee.AT_LEAST_ONCE) : one)
                            .messageId());
            sent.add(i + " " + topic + " d" + i / 3);
        }
        world.advance(100);

        assertThat(world.link("a", "b").framesSent() - frames).isLessThan(20);
        assertThat(got).isEqualTo(sent);
        for (int i : List.of(6, 7, 8)) {
            assertThat(world.node("c").monitor().client().timelineOfMessage(ids.get(i)))
                    .filteredOn(event -> event.type().equals("federation.received"))
                    .extracting(event -> event.details().get("name"))
                    .containsOnly(i == 7 ? "quakes.weak" : "quakes.strong");
        }
    }

    @Test
    void aQueueThatIsBoundForAllAttractsPublicationsWithoutAGuarantee() {
        MpregClient a = chain(QUAKES);
        bind("c", "sure", "quakes.#");
        world.client("c").queues().create(QueueSpec.named("all"));
        world.client("c").queues().bind(QueueBinding.of("all", "quakes.#").all(true));
        a.topics().publish("quakes.strong", 0);
        world.advance(50);
        a.topics().publish(sure(1));
        world.advance(50);
        assertThat(waiting("c", "all")).containsExactly(0, 1);
        assertThat(waiting("c", "sure")).containsExactly(1);
    }

    @Test
    void nothingCrossesWithoutARuleAndAReceiver() {
        MpregClient a = chain(QUAKES);
        subscribe("c", "orders.#");
        Subscription brief =
                world.client("c").topics().subscribe("quakes.#", Integer.class, message -> {});
        world.advance(50);
        assertThat(a.explain("quakes.strong").receivers())
                .singleElement()
                .satisfies(line -> assertThat(line.why()).contains("[b, c]"));
        brief.close();
        world.advance(50);

        a.topics().publish("orders.placed", 1);
        a.topics().publish("quakes.strong", 2);
        a.topics().publish(sure(3));
        world.advance(50);

        assertThat(world.link("a", "b").forwarded()).isZero();
        assertThat(a.explain("quakes.strong").excluded())
                .hasSize(2)
                .allMatch(line -> line.reason().contains("no receiver"));
    }

    @Test
    void anArrivalHasTheMappedTopicItsPathAndTheIdentityOfItsCluster() {
        MpregClient a =
                chain(
                        QUAKES.to("c"),
                        FederationRule.of("first", "quakes.#")
                                .to("c")
                                .priority(1)
                                .mapPrefix("quakes.", "eu.quakes"));
        List<Message<Payload>> got = new ArrayList<>();
        world.client("c").topics().subscribe("#", Payload.class, got::add);
        List<Integer> inTransit = subscribe("b", "#");
        Payload large = new Payload("image/png", new byte[300_000]);

        Ulid id =
                a.topics()
                        .publish(
                                Publication.on("quakes.strong")
                                        .payload(large)
                                        .header("principal", "ann")
                                        .correlationId("q1"))
                        .messageId();
        world.advance(50);

        assertThat(inTransit).isEmpty();
        assertThat(got).hasSize(1);
        assertThat(got.get(0))
                .extracting(Message::id, Message::topic, Message::payload)
                .containsExactly(id, "eu.quakes.strong", large);
        assertThat(got.get(0).headers().values())
                .containsAllEntriesOf(
                        Map.of(
                                "principal",
                                "cluster:a",
                                "mpreg.federation.principal",
                                "ann",
                                "mpreg.federation.path",
                                "a,b,c",
                                "correlationId",
                                "q1"));
    }

    @Test
    void theTimelineFollowsTheMessageThroughAllClusters() {
        start("b", "a-1 c");
        start("c", "b");
        MpregClient a = start("a-1", "b", QUAKES.to("c"));
        world.until(() -> world.port("a-1").status().reachable().contains("c"));
        subscribe("c", "quakes.#");
        Ulid id = a.topics().publish("quakes.strong", 1).messageId();
        world.advance(50);

        List<MonitorEvent> events =
                a.monitor().timeline(TimelineKey.MESSAGE, id.toString()).items();

        assertThat(events)
                .filteredOn(event -> "a,b,c".equals(event.details().get("path")))
                .map(event -> event.cluster() + " " + event.type())
                .containsExactly(
                        "a federation.forwarded",
                        "b federation.received",
                        "b federation.forwarded",
                        "c federation.received");
        assertThat(events)
                .anyMatch(
                        event ->
                                event.cluster().equals("c")
                                        && event.system() == MpregSystem.PUBSUB);
    }

    @Test
    void rulesForwardArrivalsButNeverBackAndNeverTwice() {
        MpregClient a = start("a", "b c", QUAKES.to("b", "c"));
        start("b", "a d", QUAKES);
        start("c", "a d", QUAKES.to("d", "a"));
        start("d", "b c", QUAKES.to("b", "c"));
        List<Integer> atA = subscribe("a", "quakes.#");
        List<Integer> atD = subscribe("d", "quakes.#");

        a.topics().publish("quakes.strong", 0);
        a.topics().publish(sure(1));
        world.advance(100);

        assertThat(atA).containsExactly(0, 1);
        assertThat(atD).containsExactly(0, 1);
        assertThat(world.link("a", "b").received()).isZero();
    }

    @Test
    void redundantPathsSurviveASilentLinkAndDeliverOnce() {
        MpregClient a = start("a", "b c", QUAKES.to("c").strategy(HopStrategy.REDUNDANT_PATHS));
        start("b", "a c");
        start("c", "a b");
        List<Integer> got = subscribe("c", "quakes.#");
        a.topics().publish("quakes.strong", 0);
        a.topics().publish(sure(1));
        world.advance(50);
        world.silence("a", "c");
        a.topics().publish("quakes.strong", 2);
        a.topics().publish(sure(3));
        world.advance(50);

        assertThat(got).isEqualTo(upTo(4));
        assertThat(world.link("c", "b").dropped()).containsEntry("duplicate", 2L);
    }

    @Test
    void policiesAndTheHeaderTargetClusterNarrowTheRules() {
        MpregClient a = chain(QUAKES);
        bind("a", "own", "quakes.#");
        List<Integer> atB = subscribe("b", "quakes.#");
        List<Integer> atC = subscribe("c", "quakes.#");

        a.topics().publish(sure(1).header("targetCluster", "c"));
        a.routing().put(RoutePolicy.of("near", "quakes.#").maxHops(1));
        a.topics().publish(sure(2));
        world.advance(50);

        assertThat(atC).containsExactly(1);
        assertThat(atB).containsExactly(2);
        assertThat(waiting("a", "own")).containsExactly(2);
        assertThat(a.explain("quakes.strong").excluded())
                .anyMatch(line -> line.reason().contains("policy 'near'"));
    }

    @Test
    void controlTopicsReportClustersAndForwardedMessages() {
        MpregClient a = start("a", "b", QUAKES);
        List<String> topics = new ArrayList<>();
        a.topics()
                .subscribe(
                        "mpreg.federation.#",
                        Payload.class,
                        event -> topics.add(event.topic().substring("mpreg.federation.".length())));
        start("b", "a");
        subscribe("b", "quakes.#");
        a.topics().publish("quakes.strong", 1);
        world.advance(50);
        world.cut("a", "b");
        world.advance(50);

        assertThat(topics)
                .containsSubsequence(
                        "cluster.b.sync",
                        "cluster.b.join",
                        "forward.b.quakes.strong",
                        "cluster.b.leave");
    }

    @Test
    void likePublicationsCrossEachLinkAsBlocksWhateverTheirSizesAndTypes() {
        MpregClient a = chain(QUAKES);
        List<List<Object>> got = new ArrayList<>();
        world.client("c")
                .topics()
                .subscribe(
                        "quakes.*",
                        Payload.class,
                        message -> got.add(List.of(message.id(), message.payload())));
        world.advance(100);
        List<List<Object>> sent = new ArrayList<>();
        long payloadBytes = 0;
        for (int i = 0; i < 900; i++) {
            Payload payload =
                    i % 100 == 50
                            ? new Payload("image/png", new byte[i * i])
                            : Payload.json("\"" + "x".repeat(i) + "\"");
            Publication one =
                    Publication.on("quakes.strong")
                            .payload(payload)
                            .header("note", "n".repeat(500));
            sent.add(List.of(a.topics().publish(one).messageId(), payload));
            payloadBytes += payload.size();
        }
        world.advance(2000);

        assertThat(got).isEqualTo(sent);
        for (LinkStatus link : List.of(world.link("a", "b"), world.link("b", "c"))) {
            assertThat(link.forwarded()).isEqualTo(900);
            assertThat((link.bytesSent() - payloadBytes) / 900).isLessThan(100);
        }
        assertThat(world.link("c", "b").received()).isEqualTo(900);
    }
}
