package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cluster.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClusterDeliveryTest extends ThreeNodes {
    private static final Payload LARGE = new Payload("application/octet-stream", new byte[500_000]);

    @Test
    void aMessageGoesOnceToEachInterestedNodeAndNoFurther() {
        List<Heard> all =
                List.of(
                        listen("a", "q.#"),
                        listen("b", "q.#"),
                        listen("b", "*.x"),
                        listen("c", "q.x"));
        assertThat(on("a").publish("q.x", 0).matched()).isEqualTo(3);
        publish("a", "q.x", 1, 1000);
        assertThat(on("a").publish("other", 0).matched()).isZero();
        settle();
        all.forEach(one -> assertThat(one.numbers()).isEqualTo(numbers(0, 1000)));
        assertThat(metric("a", "cluster.sent")).isEqualTo(2000);
        assertThat(metric("b", "cluster.received")).isEqualTo(1000);
        assertThat(metric("b", "cluster.sent")).isZero();
    }

    @Test
    void aCachedRouteFollowsTheCatalog() {
        publish("a", "q", 0, 3);
        Heard heard = listen("b", "q");
        assertThat(on("a").publish("q", 3).matched()).isOne();
        heard.subscription.close();
        settle();
        assertThat(on("a").publish("q", 4).matched()).isZero();
        listen("c", "q");
        nodes.stop("c");
        settle();
        assertThat(on("a").publish("q", 5).matched()).isZero();
        assertThat(metric("a", "cluster.interests")).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void idHeadersAndExpiryTravelBetweenClocksThatAreAnHourApart(int hours) {
        nodes.start(nodes.network().group("d").clockOffset(Duration.ofHours(hours)));
        settle();
        Heard prompt = listen("a", "q");
        Heard late = listen("a", SubscriptionSpec.of("q").credit(0));
        PublishReceipt receipt =
                on("d").publish(
                                Publication.on("q")
                                        .payload(1)
                                        .header("k", "größe")
                                        .header(Headers.CORRELATION_ID, "c1")
                                        .timeToLive(Duration.ofSeconds(2)));
        nodes.advance(Duration.ofSeconds(3));
        late.subscription.request(1);
        settle();
        assertThat(prompt.messages).extracting(Message::id).containsExactly(receipt.messageId());
        assertThat(prompt.messages.get(0).headers().values())
                .isEqualTo(Map.of("k", "größe", Headers.CORRELATION_ID, "c1"));
        assertThat(late.messages).isEmpty();
        assertThat(metric("a", "dropped.expired")).isOne();
    }

    @Test
    void theSendersNameAndRolesTravel() {
        Heard heard = listen("b", "q");
        nodes.node("a")
                .as(new Identity("ann", Set.of("mpreg-client")))
                .client("app", Codecs.plain())
                .topics()
                .publish("q", 1);
        settle();
        assertThat(heard.messages.get(0).headers().values())
                .containsEntry(Headers.PRINCIPAL, "ann")
                .containsEntry(Headers.ROLES, "mpreg-client");
    }

    @Test
    void aFastPublisherIsSlowedAndLosesNothing() {
        Heard heard = listen("b", "q");
        publish("a", "q", 0, 50_000);
        assertThat(heard.messages)
                .as("delivered while the publisher waited")
                .hasSizeGreaterThan(40_000);
        settle();
        assertThat(heard.numbers()).isEqualTo(numbers(0, 50_000));
    }

    @Test
    void aFullLinkRefusesWholePublicationsAndDelaysNoOtherNode() {
        Heard asleep = listen("b", "q");
        Heard awake = listen("c", "r");
        Heard here = listen("a", "q");
        nodes.network().pause("b");
        List<Ulid> accepted = new ArrayList<>();
        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < 100; i++) {
                                accepted.add(on("a").publish("q", LARGE).messageId());
                                nodes.advance(Duration.ofMillis(1));
                            }
                        })
                .isInstanceOf(MpregLimitException.class)
                .hasMessageContaining("node 'b'");
        on("a").publish("r", 1);
        nodes.advance(Duration.ofMillis(1200));
        assertThat(awake.numbers()).containsExactly(1);
        nodes.network().resume("b");
        nodes.advance(Duration.ofSeconds(2));
        assertThat(asleep.messages).extracting(Message::id).isEqualTo(accepted);
        assertThat(here.messages).extracting(Message::id).isEqualTo(accepted);
        assertThat(metric("a", "cluster.refused")).isOne();
    }

    @Test
    void anAsynchronousReceiptWaitsForALaggingNodeAndItsLossIsCounted() {
        listen("b", "q");
        nodes.network().pause("b");
        numbers(0, 20).forEach(n -> on("a").publishAsync(Publication.on("q").payload(LARGE)));
        CompletionStage<PublishReceipt> last = on("a").publishAsync(Publication.on("q").payload(1));
        settle();
        assertThat(last).isNotDone();
        nodes.advance(SimulatedNetwork.DETECTION);
        assertThat(last).isCompleted();
        assertThat(metric("a", "cluster.lost"))
                .isPositive()
                .isEqualTo(21 - metric("a", "cluster.sent"));
    }

    @Test
    void aSlowSubscriberLosesMessagesByItsOwnPolicy() {
        Heard slow =
                listen(
                        "b",
                        SubscriptionSpec.of("q").credit(0).onSlow(SlowConsumerPolicy.DROP_NEWEST));
        Heard quick = listen("b", "q");
        publish("a", "q", 0, 5000);
        settle();
        slow.subscription.request(5000);
        settle();
        assertThat(slow.numbers()).isEqualTo(numbers(0, 4096));
        assertThat(quick.numbers()).isEqualTo(numbers(0, 5000));
    }

    @Test
    void aPublisherWaitsForABlockingSubscriberOnAnotherNode() throws InterruptedException {
        Heard slow =
                listen("b", SubscriptionSpec.of("q").credit(0).onSlow(SlowConsumerPolicy.BLOCK));
        publish("b", "q", 0, 4096);
        // The simulator's only thread will wait for room on b; a second one ends that wait.
        Thread driver = Thread.currentThread();
        Thread reader =
                new Thread(
                        () -> {
                            while (Arrays.stream(driver.getStackTrace())
                                    .noneMatch(
                                            frame ->
                                                    frame.getMethodName()
                                                            .equals("offerBlocking"))) {
                                if (Thread.interrupted()) {
                                    return;
                                }
                                LockSupport.parkNanos(1_000_000);
                            }
                            slow.subscription.request(5000);
                            nodes.advance(Duration.ZERO);
                        });
        reader.start();
        on("a").publish("q", 4096);
        reader.interrupt();
        reader.join();
        settle();
        assertThat(slow.numbers()).isEqualTo(numbers(0, 4097));
    }

    @Test
    void anOrderlyStopSendsTheWaitingMessages() {
        Heard heard = listen("b", "q");
        TopicClient client = on("a");
        numbers(0, 20_000).forEach(n -> client.publishAsync(Publication.on("q").payload(n)));
        nodes.stop("a");
        settle();
        assertThat(heard.numbers()).isEqualTo(numbers(0, 20_000));
    }

    @Test
    void controlEventsReachTheSubscribersOfAllNodesOnce() {
        Heard events = listen("a", "mpreg.pubsub.subscription.s1.created");
        Heard data = listen("c", "#");
        listen("b", SubscriptionSpec.of("q").id("s1"));
        settle();
        assertThat(events.messages)
                .extracting(event -> event.headers().values().get("mpreg.node"))
                .containsExactly("b");
        assertThat(data.messages).isEmpty();
        assertThat(metric("c", "cluster.received")).isZero();
    }

    @Test
    void manyPatternsAreGeneralisedAndStillServed() {
        List<Heard> all = new ArrayList<>();
        for (int i = 0; i < 210; i++) {
            all.add(
                    listen(
                            "b",
                            SubscriptionSpec.of(
                                    numbers(100 * i, 100 * i + 100).stream()
                                            .map(n -> "user." + n)
                                            .toArray(String[]::new))));
            on("a").publish("user.7", i);
            if (i == 199) {
                assertThat(metric("a", "cluster.interests")).isEqualTo(20_000);
            }
        }
        settle();
        assertThat(metric("a", "cluster.interests")).isOne();
        assertThat(nodes.client("a").explain("user.nobody").receivers()).isEmpty();
        for (int i = 1; i < 210; i++) {
            all.get(i).subscription.close();
            nodes.advance(Duration.ofMillis(1));
            on("a").publish("user.7", 209 + i);
        }
        settle();
        assertThat(metric("a", "cluster.interests")).isEqualTo(100);
        assertThat(all.get(0).numbers()).isEqualTo(numbers(0, 419));
    }
}
