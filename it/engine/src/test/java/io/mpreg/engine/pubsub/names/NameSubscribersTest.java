package io.mpreg.engine.pubsub.names;

import static io.mpreg.engine.pubsub.names.NameSteps.NAME;
import static io.mpreg.engine.pubsub.names.NameSteps.numbers;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.cluster.SimulatedNetwork;
import io.mpreg.engine.pubsub.names.NameSteps.Listener;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The subscribers of a persistent name on several nodes. */
@Tag("slow")
class NameSubscribersTest {

    private static final SubscriptionSpec SHARED = NAME.shared(true);

    @Test
    void aSubscriberOnAnotherNodeTakesTheNameOverAndLeavesTheQueueWhereItIs() {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.define("a", NAME);
            lab.confirm("c", 0, 300);
            Listener first = lab.client("b", NAME);
            lab.confirm("c", 300, 305);
            Listener second = lab.client("c", NAME);
            lab.confirm("a", 305, 310);

            first.assertDisplaced();
            assertThat(first.numbers()).isEqualTo(numbers(0, 305));
            assertThat(first.messages).filteredOn(one -> one.replayed()).hasSize(300);
            assertThat(second.numbers()).isEqualTo(numbers(305, 310));
            assertThat(lab.owner()).isEqualTo("a");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aSubscriberThatWasDisplacedWhileCutOffDoesNotTakeTheNameBack(String cut) {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.define("a", NAME);
            Listener first = lab.client(cut, NAME);
            lab.isolate(cut);
            Listener second = lab.client("c", NAME);
            lab.heal();
            lab.confirm(cut, 0, 3);

            first.assertDisplaced();
            assertThat(first.numbers()).isEmpty();
            assertThat(second.numbers()).isEqualTo(numbers(0, 3));
        }
    }

    @Test
    void aSubscriberThatWasCutOffEndsIfItsNameNowCollectsOtherTopics() {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.define("a", NAME);
            Listener first = lab.client("b", NAME);
            Listener replaced = lab.instance("a", NAME.durable("m").id("s"));
            Listener replacing =
                    lab.instance(
                            "a", SubscriptionSpec.of("u").durable("m").persistent(true).id("s"));
            lab.isolate("b");
            lab.define("c", SubscriptionSpec.of("u").durable("n").persistent(true));
            lab.heal();
            lab.pass(30_000);

            first.assertDisplaced();
            assertThat(replaced.subscription.ended().toCompletableFuture()).isCompleted();
            assertThat(replacing.hasEnded()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop 1", "stop 3", "kill 3"})
    void aCreditOfOneIsNeitherLostNorDoubledWhenTheQueueMoves(String fault) {
        try (NameSteps lab = NameSteps.ofThree("mpreg.queue.replicas", fault.substring(5))) {
            lab.define("a", NAME);
            String owner = lab.owner();
            String node = lab.other(owner);
            Listener slow = lab.client(node, NAME.credit(1));
            lab.confirm(node, 0, 5);
            slow.subscription.request(1);
            if (fault.startsWith("stop")) {
                lab.leave(owner);
            } else {
                lab.cutPower(owner);
            }
            lab.pass(5_000);
            assertThat(slow.numbers()).hasSize(2);

            for (int got = 3; got <= 5; got++) {
                slow.subscription.request(1);
                lab.pass(100);
                assertThat(slow.numbers()).hasSize(got);
            }
            slow.subscription.request(1);
            lab.pass(100);
            assertThat(slow.numbers().stream().distinct()).isEqualTo(numbers(0, 5));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sharingSubscribersGetEachMessageOnceAndInOrder(boolean killed) {
        try (NameSteps lab = NameSteps.replicated()) {
            Listener first = lab.instance("a", SHARED);
            Listener second = lab.instance("b", SHARED);
            Listener third = lab.instance("c", SHARED);
            lab.confirm("c", 0, 5);
            if (killed) {
                lab.cutPower("a");
            } else {
                lab.leave("a");
            }
            lab.confirm("c", 5, 10);
            lab.pass(3_000);
            second.subscription.close();
            lab.confirm("c", 10, 15);

            assertThat(first.numbers()).isEqualTo(numbers(0, 5));
            assertThat(second.numbers()).isEqualTo(numbers(5, 10));
            assertThat(third.numbers()).isEqualTo(numbers(10, 15));
        }
    }

    @Test
    void instancesChangeToASharedNameAndBack() {
        try (NameSteps lab = NameSteps.ofThree()) {
            List<Listener> own = List.of(lab.instance("a", NAME), lab.instance("b", NAME));
            own.forEach(one -> one.subscription.close());
            lab.confirm("c", 0, 2);
            List<Listener> sharing = List.of(lab.instance("b", SHARED), lab.instance("a", SHARED));
            lab.confirm("c", 2, 4);
            assertThat(lab.queues("c")).hasSize(1);
            assertThat(sharing).map(Listener::numbers).containsExactly(numbers(0, 4), List.of());

            own = List.of(lab.instance("a", NAME), lab.instance("b", NAME));
            lab.confirm("c", 4, 6);
            sharing.forEach(Listener::assertDisplaced);
            assertThat(own).map(Listener::numbers).containsOnly(numbers(4, 6));
        }
    }

    @Test
    void aSubscriptionThatIsReplacedByASharingOneEndsWithoutAnError() {
        try (NameSteps lab = NameSteps.ofThree()) {
            Listener before = lab.instance("a", NAME.id("s"));
            Listener after = lab.instance("a", SHARED.id("s"));
            lab.confirm("c", 0, 2);

            assertThat(before.subscription.ended().toCompletableFuture()).isCompleted();
            assertThat(after.numbers()).isEqualTo(numbers(0, 2));
        }
    }

    @Test
    void aSubscriptionFailsIfItsReplacementIsRefusedAfterTakingItsPlace() {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.define("a", NAME);
            TopicClient topics = lab.remoteClient("c").topics();
            Listener before = new Listener(topics, NAME.id("s"));
            lab.isolate("c");

            assertThatThrownBy(() -> new Listener(topics, NAME.id("s")))
                    .isInstanceOf(MpregUnavailableException.class);
            lab.pass(10);
            assertThat(before.subscription.ended().toCompletableFuture())
                    .isCompletedExceptionally();
        }
    }

    /** Returns a listener whose connection ends after an action. */
    private static BatchedListener goneAfter(Runnable action) {
        return new BatchedListener() {
            @Override
            public void onMessages(MessageBatch batch) {}

            @Override
            public boolean isConnected() {
                action.run();
                return false;
            }
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedSubscriptionRemovesItsNewQueueUnlessAnotherHasComeToIt(boolean replicated) {
        try (NameSteps lab = replicated ? NameSteps.replicated() : NameSteps.ofThree()) {
            TopicClient topics = lab.remoteClient("b").topics();
            assertThatThrownBy(() -> topics.subscribe(NAME, Payload.class, goneAfter(() -> {})))
                    .isInstanceOf(MpregUnavailableException.class);
            assertThat(lab.queues("a")).isEmpty();

            BatchedListener overtaken = goneAfter(() -> lab.define("c", NAME));
            assertThatThrownBy(() -> topics.subscribe(NAME, Payload.class, overtaken))
                    .isInstanceOf(MpregUnavailableException.class);
            assertThat(lab.queues("a")).hasSize(1);
        }
    }

    @Test
    void aSharerWithOtherPatternsTakesTheNameFromThoseThatWouldDiscardItsMessages() {
        try (NameSteps lab = NameSteps.ofThree()) {
            SubscriptionSpec old =
                    SubscriptionSpec.of("u").durable("n").persistent(true).shared(true);
            List<Listener> before = List.of(lab.instance("a", old), lab.instance("b", old));
            Listener first = lab.instance("c", SHARED);
            lab.confirm("a", 0, 3);
            Listener second = lab.instance("a", SHARED);
            lab.confirm("b", 3, 5);
            first.subscription.close();
            lab.confirm("b", 5, 7);

            assertThat(first.numbers()).isEqualTo(numbers(0, 5));
            assertThat(second.numbers()).isEqualTo(numbers(5, 7));
            before.forEach(Listener::assertDisplaced);
        }
    }

    @Test
    void aSharerThatChangesItsOwnPatternsGoesOn() {
        try (NameSteps lab = NameSteps.ofThree()) {
            TopicClient topics = lab.application("b").topics();
            var unused =
                    new Listener(
                            topics,
                            SubscriptionSpec.of("u")
                                    .durable("n")
                                    .persistent(true)
                                    .shared(true)
                                    .id("s"));
            Listener after = new Listener(topics, SHARED.id("s"));
            lab.confirm("a", 0, 3);
            assertThat(after.numbers()).isEqualTo(numbers(0, 3));
            assertThat(after.hasEnded()).isFalse();
        }
    }

    @Test
    void theRequestOfAClientThatIsGoneDisplacesNobody() {
        BatchedListener gone = goneAfter(() -> {});
        try (NameSteps lab = NameSteps.ofThree()) {
            Listener present = lab.client("a", NAME);
            TopicClient topics = lab.remoteClient("b").topics();

            assertThatThrownBy(() -> topics.subscribe(NAME, Payload.class, gone))
                    .isInstanceOf(MpregUnavailableException.class);
            lab.confirm("c", 0, 1);
            assertThat(present.numbers()).containsExactly(0);
        }
    }

    @Test
    void aNameChangesToMemoryAndBackOnOtherNodesWithItsMessages() {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.define("a", NAME);
            lab.confirm("c", 0, 4);
            Listener inMemory = lab.client("b", NAME.persistent(false).credit(2));
            lab.confirm("c", 4, 6);
            assertThat(lab.queues("a")).isEmpty();

            Listener onDisk = lab.blocking(() -> lab.client("c", NAME));
            lab.confirm("a", 6, 8);

            inMemory.assertDisplaced();
            assertThat(inMemory.numbers()).isEqualTo(numbers(0, 2));
            assertThat(onDisk.numbers()).isEqualTo(numbers(2, 8));
        }
    }

    @Test
    void aNewNameGetsTheBacklogsOfAllNodesOnceWhileTheyGoOnPublishing() {
        try (NameSteps lab = NameSteps.ofThree()) {
            for (int n = 0; n < 200; n++) {
                int number = n;
                String node = n % 2 == 0 ? "b" : "c";
                lab.network()
                        .time()
                        .schedule(
                                Duration.ofMillis(n),
                                () -> {
                                    var unused =
                                            lab.application(node)
                                                    .topics()
                                                    .publishAsync(
                                                            Publication.on("t").payload(number));
                                });
            }
            lab.pass(50);
            Listener late =
                    lab.blocking(() -> lab.instance("a", NAME.backlog(Duration.ofMinutes(1))));
            lab.pass(500);

            assertThat(late.numbers()).containsExactlyInAnyOrderElementsOf(numbers(0, 200));
            assertThat(late.numbers().stream().filter(n -> n % 2 == 0)).isSorted();
            assertThat(late.numbers().stream().filter(n -> n % 2 == 1)).isSorted();
        }
    }

    @Test
    void aMessageOfTheBacklogIsNotRepeatedByACopyThatReachesTheQueueLate() {
        try (NameSteps lab = NameSteps.ofThree("mpreg.queue.owner-wait", "60s")) {
            SimulatedNetwork network = lab.network();
            TopicClient topics = lab.application("b").topics();
            for (int n : numbers(0, 100)) {
                Runnable publish =
                        () -> {
                            var unused = topics.publishAsync(Publication.on("t").payload(n));
                        };
                network.time().schedule(Duration.ofNanos(n * 250_000L), publish);
            }
            // The sends to the queue get no answer, and are repeated long after the subscription.
            network.intercept((from, to, batch) -> withoutSends(batch));
            Listener late = lab.instance("a", NAME.backlog(Duration.ofMinutes(1)));
            network.intercept((from, to, batch) -> batch);
            lab.pass(30_000);

            assertThat(late.numbers()).isEqualTo(numbers(0, 100));
        }
    }

    @Test
    void otherContentUnderTheIdOfAMessageOfTheBacklogIsDelivered() {
        try (NameSteps lab = NameSteps.ofThree()) {
            TopicClient topics = lab.application("b").topics();
            Ulid id = topics.publish(Publication.on("t").payload(0)).messageId();
            Listener late = lab.instance("a", NAME.backlog(Duration.ofMinutes(1)));
            lab.pass(100);
            topics.publish(Publication.on("t").payload(1).messageId(id));
            lab.pass(100);

            assertThat(late.numbers()).containsExactly(0, 1);
        }
    }

    private static byte[] withoutSends(byte[] batch) {
        ByteBuffer in = ByteBuffer.wrap(batch).position(batch[1]);
        ByteBuffer out = ByteBuffer.allocate(batch.length).put(batch, 0, in.position());
        while (in.hasRemaining()) {
            byte[] frame = new byte[4 + in.getChar(in.position() + 2)];
            in.get(frame);
            if (!new String(frame, ISO_8859_1).contains("mpreg.publication")) {
                out.put(frame);
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    @Test
    void theEventsOfOtherNodesComeOnceAndNameTheirNode() {
        try (NameSteps lab = NameSteps.ofThree()) {
            SubscriptionSpec events = SubscriptionSpec.of("mpreg.queue.#");
            Listener plain = lab.instance("a", events);
            Listener named = lab.instance("a", events.durable("n").persistent(true));
            for (String node : List.of("a", "b")) {
                lab.at(node).create(QueueSpec.named(node));
                lab.await(lab.at(node).sendAsync(node, QueueMessage.of(0)));
            }
            lab.pass(200);

            assertThat(origins(named))
                    .isEqualTo(origins(plain))
                    .anyMatch(one -> one.endsWith(" b"));
        }
    }

    private static List<String> origins(Listener of) {
        return of.messages.stream()
                .map(one -> one.topic() + " " + one.headers().get("mpreg.node").orElse("here"))
                .toList();
    }

    @Test
    void aNameIsExplainedOnceAndIsNoLocalReceiverThatAPolicyPrefers() {
        try (NameSteps lab = NameSteps.ofThree()) {
            Listener named = lab.client("a", NAME);
            for (String node : lab.running()) {
                assertThat(lab.application(node).explain("t").receivers())
                        .singleElement()
                        .matches(one -> one.why().contains("durable name 'n'"));
            }
            Listener plain = lab.client("b", SubscriptionSpec.of("t"));
            lab.application("c").routing().put(RoutePolicy.of("near", "t").preferLocal(true));
            lab.confirm("c", 0, 1);
            lab.confirm("b", 1, 2);

            assertThat(List.of(named, plain)).map(Listener::numbers).containsOnly(numbers(0, 2));
        }
    }
}
