package io.mpreg.engine.rpc.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.queue.spi.QueueSubscription;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.rpc.spi.AwaitedTopics;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.topic.TopicName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The awaited events of a node that is alone. */
class LoneCollectionTest {

    private static final String QUEUE = "mpreg.durable.node.awaited-events-n1";

    private VirtualTime time = new VirtualTime();
    private HeapQueueDisk disk = new HeapQueueDisk();
    private LocalNode node;
    private MpregClient client;
    private AwaitedTopics topics;

    LoneCollectionTest() {
        boot("n1");
    }

    private Platform platform() {
        VirtualTime own = time;
        return new Platform(own, own, task -> own.schedule(Duration.ZERO, task), Thread::new);
    }

    private void boot(String id) {
        NodeSettings settings =
                NodeSettings.defaults(new NodeIdentity(id, "c1"), Path.of("unused"));
        node = LocalNode.start(settings, platform(), new NodeStores(disk.open()));
        client = node.client("test", Codecs.plain());
        topics = CollectedTopics.own(Wait.source(node), platform());
    }

    private void crash(String id, Duration clockChange) {
        disk = disk.copy();
        node.close();
        time = new VirtualTime(time.millis() + clockChange.toMillis());
        boot(id);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private void settle() {
        time.advance(Duration.ZERO);
    }

    private Wait waitFor(String pattern) {
        Wait wait = new Wait(pattern, node, time.millis());
        topics.start();
        CompletableFuture<?> added = topics.add(wait);
        settle();
        assertThat(added).isCompleted();
        return wait;
    }

    private void resume(Wait wait) {
        wait.got.clear();
        var unused = topics.add(wait);
        topics.start();
        settle();
    }

    private PublishReceipt publish(String topic, int number) {
        return client.topics()
                .publish(Publication.on(topic).payload(number).guarantee(Guarantee.AT_LEAST_ONCE));
    }

    private List<String> collected() {
        ClientContext self =
                new ClientContext(Caller.NODE, Codecs.plain(), node.gate(), Runnable::run);
        return node.queues()
                .subscriptions(self)
                .find(QUEUE)
                .map(QueueSubscription::patterns)
                .orElse(List.of());
    }

    @Test
    void aPublicationCountsAfterTheSubmissionAndNotBeforeItInTheSameMillisecond() {
        Wait first = waitFor("orders.*.paid");
        publish("orders.17.paid", 1);
        Wait second = new Wait("orders.17.paid", node, time.millis());
        assertThat(topics.add(second)).isCompleted();
        client.topics().publish(Publication.on("orders.17.paid").payload(2));
        settle();

        assertThat(first.got).containsExactly("1", "2");
        assertThat(second.got).containsExactly("2");
    }

    @Test
    void aReceiptDoesNotShowTheName() {
        waitFor("t");

        PublishReceipt receipt = publish("t", 1);

        assertThat(receipt.durables()).isEmpty();
        assertThat(receipt.matched()).isZero();
    }

    @Test
    void aMessageStaysUntilItsStageHasCompleted() {
        Wait wait = waitFor("t");
        wait.stage = new CompletableFuture<>();
        publish("t", 1);
        settle();

        crash("n1", Duration.ZERO);
        wait.stage = new CompletableFuture<>();
        resume(wait);
        assertThat(wait.got).containsExactly("1");

        wait.stage.complete(true);
        settle();
        crash("n1", Duration.ZERO);
        resume(wait);
        assertThat(wait.got).isEmpty();
    }

    @Test
    void aMessageWhoseStageFailsComesInTheNextPeriodEvenIfItsWaiterWasTheLast() {
        Wait wait = waitFor("t");
        wait.stage = CompletableFuture.failedFuture(new IllegalStateException());
        publish("t", 1);
        settle();
        topics.remove(wait);
        time.advance(CollectedTopics.SWEEP.multipliedBy(3));

        topics.close();
        topics = CollectedTopics.own(Wait.source(node), platform());
        resume(wait);

        assertThat(wait.got).containsExactly("1");
    }

    @Test
    void slowStagesHoldUpNoOtherMessage() {
        Wait slow = waitFor("slow");
        Wait quick = waitFor("quick");
        slow.stage = new CompletableFuture<>();

        IntStream.range(0, 1_000).forEach(n -> publish("slow", n));
        publish("quick", 1);
        settle();

        assertThat(slow.got).hasSize(1_000);
        assertThat(quick.got).containsExactly("1");
    }

    @Test
    void whatIsPublishedBeforeTheStartIsOfferedBeforeTheCatchUpEnds() {
        Wait wait = waitFor("t");
        crash("another-host", Duration.ofHours(-1));
        client.topics().publish(Publication.on("t").payload(1).timeToLive(Duration.ofSeconds(1)));
        time.advance(Duration.ofSeconds(2));
        CompletableFuture<List<String>> atTheEnd =
                topics.caughtUp().thenApply(done -> List.copyOf(wait.got));
        time.advance(Duration.ofSeconds(1));
        assertThat(atTheEnd).isNotDone();

        resume(wait);
        time.advance(Duration.ofSeconds(1));

        assertThat(atTheEnd).isCompletedWithValue(List.of("1"));
    }

    @Test
    void thereIsNothingToCatchUpWithAndNoQueueWithoutWaiters() {
        topics.start();
        CompletableFuture<?> caughtUp = topics.caughtUp();
        settle();

        assertThat(caughtUp).isCompleted();
        assertThat(collected()).isEmpty();
    }

    @Test
    void aPatternGoesSomeTimeAfterItsLastWaiterAndTheQueueWithTheLastPattern() {
        Wait one = waitFor("one");
        Wait two = waitFor("two");

        topics.remove(one);
        time.advance(CollectedTopics.SWEEP);
        assertThat(collected()).containsExactly("one", "two");
        time.advance(CollectedTopics.SWEEP);
        assertThat(collected()).containsExactly("two");
        topics.remove(two);
        time.advance(CollectedTopics.SWEEP.multipliedBy(2));
        assertThat(collected()).isEmpty();

        Wait again = waitFor("one");
        publish("one", 1);
        settle();
        assertThat(again.got).containsExactly("1");
        assertThat(one.got).isEmpty();
    }

    @Test
    void thePatternsOfAnEarlierPeriodGoToo() {
        waitFor("ended");
        Wait open = waitFor("open");

        crash("n1", Duration.ZERO);
        assertThat(topics.add(open)).isCompleted();
        topics.start();
        time.advance(CollectedTopics.SWEEP.multipliedBy(2));

        assertThat(collected()).containsExactly("open");
    }

    @Test
    void manyWaitersShareOnePattern() {
        List<Wait> waits =
                IntStream.range(0, 100).mapToObj(n -> waitFor("orders." + n + ".paid")).toList();

        assertThat(topics.add(new Wait("orders.new.paid", node, time.millis()))).isCompleted();
        publish("orders.3.paid", 3);
        publish("orders.99.paid", 99);
        settle();

        assertThat(collected()).containsExactly("orders.*.paid");
        assertThat(waits.stream().flatMap(wait -> wait.got.stream())).containsExactly("3", "99");
        assertThat(waits.get(3).got).containsExactly("3");
    }

    @Test
    void onlyPatternsBelowMpregSeeTheEventsOfTheNode() {
        Wait everything = waitFor("#");
        assertThat(
                        node.router()
                                .reachesAnyone(
                                        TopicName.of("mpreg.queue.q.enqueued"),
                                        MessageKind.CONTROL))
                .isFalse();
        Wait queue = waitFor("mpreg.queue.q.enqueued");

        client.queues().send("q", QueueMessage.of(1));
        settle();

        assertThat(queue.got).containsExactly("mpreg.queue.q.enqueued");
        assertThat(everything.got).isEmpty();
    }

    @Test
    void nobodyElseConsumesPurgesOrDeletesTheName() {
        Wait wait = waitFor("t");
        QueueClient queues = client.queues();

        assertThatThrownBy(() -> queues.delete(QUEUE)).hasMessageContaining("reserved");
        assertThatThrownBy(() -> queues.purge(QUEUE)).hasMessageContaining("reserved");
        assertThatThrownBy(
                        () -> queues.consume(ConsumerSpec.of(QUEUE), Integer.class, delivery -> {}))
                .hasMessageContaining("reserved");
        node.client("node", Codecs.plain())
                .topics()
                .subscribe(
                        SubscriptionSpec.of("other").durable("awaited-events-n1").persistent(true),
                        Integer.class,
                        message -> {});
        publish("t", 1);
        settle();

        assertThat(wait.got).containsExactly("1");
    }

    @Test
    void anEngineWithoutPubSubGetsWhatItsRouterDispatches() {
        topics =
                CollectedTopics.own(
                        new LiveCollectors(node.router(), new UlidSource(time, new Random(1))),
                        platform());
        Wait wait = waitFor("t");

        publish("t", 1);
        topics.close();
        settle();

        assertThat(wait.got).containsExactly("1");
        assertThat(node.router().reachesAnyone(TopicName.of("t"), MessageKind.PUBSUB)).isFalse();
    }
}
