package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.node.SimulatedNodes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterGuaranteeTest extends ThreeNodes {
    private static final SubscriptionSpec STORED =
            SubscriptionSpec.of("q").durable("billing").persistent(true);
    private static final Publication KEPT =
            Publication.on("q").payload(1).guarantee(Guarantee.AT_LEAST_ONCE);

    private void bind(String node, String queue) {
        nodes.client(node).queues().create(QueueSpec.named(queue));
        nodes.client(node).queues().bind(QueueBinding.of(queue, "q"));
    }

    private long depth(String node, String queue) {
        return nodes.client(node).queues().info(queue).orElseThrow().stats().depth();
    }

    @Test
    void theReceiptNamesTheKeepersOnAllNodesAndEachQueueNameGetsOneCopy() {
        listen("b", STORED).subscription.close();
        bind("a", "everywhere");
        bind("b", "everywhere");
        bind("b", "far");
        bind("c", "far");
        PublishReceipt receipt = on("a").publish(KEPT.timeToLive(Duration.ofHours(1)));
        assertThat(receipt.durables()).containsExactly("billing");
        assertThat(receipt.queues()).containsExactlyInAnyOrder("everywhere", "far");
        on("a").publish("q", 2);
        settle();
        assertThat(depth("a", "everywhere")).isOne();
        assertThat(depth("c", "far")).isOne();
        for (Explanation explained :
                List.of(
                        nodes.client("a").explain("q"),
                        nodes.client("c").explain("q", RouteKind.QUEUE))) {
            assertThat(explained.receivers())
                    .filteredOn(one -> one.system() == MpregSystem.QUEUE)
                    .extracting(one -> one.id() + "@" + one.node())
                    .containsExactlyInAnyOrder("everywhere@a", "far@b");
        }

        nodes.client("c").queues().delete("far");
        assertThat(on("a").publish(KEPT).queues()).containsExactly("everywhere");
    }

    @Test
    void aDuplicateIsOneMessageWhereverItIsPublished() {
        List<Heard> all = List.of(listen("a", "q"), listen("b", STORED));
        List<Heard> group =
                Stream.of("a", "b", "c")
                        .map(
                                node ->
                                        listen(
                                                node,
                                                SubscriptionSpec.of("q")
                                                        .group("g", GroupChoice.ROUND_ROBIN)))
                        .toList();
        Publication once = KEPT.guarantee(Guarantee.EXACTLY_ONCE).messageId(new Ulid(1, 2));
        assertThat(Stream.of("a", "a", "c", "b").map(node -> on(node).publish(once)))
                .allMatch(PublishReceipt::isKept)
                .extracting(PublishReceipt::duplicate)
                .containsExactly(false, true, true, true);
        Heard replayed = listen("c", SubscriptionSpec.of("q").backlog(Duration.ofMinutes(1)));
        settle();
        assertThat(Heard.together(all)).hasSize(2);
        assertThat(Heard.together(group)).hasSize(1);
        assertThat(replayed.messages).hasSize(1);
    }

    @Test
    void aFullNameOnAnotherNodeFailsThePublicationUntilItIsRepeated() {
        listen("b", STORED).subscription.close();
        TopicClient local = on("b");
        numbers(0, 10_000).forEach(n -> local.publish(KEPT));
        nodes.advance(Duration.ofSeconds(2));
        Publication once =
                KEPT.payload(2).guarantee(Guarantee.EXACTLY_ONCE).messageId(new Ulid(1, 2));
        assertThatThrownBy(() -> on("a").publish(once))
                .hasMessageContaining("durable name 'billing'")
                .isInstanceOfSatisfying(
                        MpregLimitException.class,
                        e -> assertThat(e.details()).containsKey("retryAfterMs"));
        Heard heard = listen("b", STORED);
        settle();
        assertThat(on("a").publish(once).durables()).containsExactly("billing");
        settle();
        assertThat(heard.numbers()).hasSize(10_001).endsWith(2);
    }

    @Test
    void aLostNodeFailsThePublicationOnlyIfItWasToStoreIt() {
        listen("b", STORED);
        listen("c", "q");
        nodes.network().pause("c");
        assertThat(on("a").publish(KEPT).durables()).containsExactly("billing");
        nodes.kill("b");
        assertThatThrownBy(() -> on("a").publish(KEPT))
                .hasMessageContaining("durable name 'billing'")
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
        nodes.network().resume("c");
        nodes.advance(Duration.ofSeconds(20));
        assertThat(on("a").publish(KEPT).durables()).containsExactly("billing");
    }

    @Test
    void messagesWithAndWithoutAGuaranteeKeepTheirOrder() {
        Heard heard = listen("b", STORED);
        TopicClient client = on("a");
        numbers(0, 3000)
                .forEach(
                        n ->
                                client.publishAsync(
                                        KEPT.payload(n)
                                                .guarantee(
                                                        n % 1500 == 1
                                                                ? Guarantee.AT_LEAST_ONCE
                                                                : Guarantee.FIRE_AND_FORGET)));
        settle();
        assertThat(heard.numbers()).isEqualTo(numbers(0, 3000));
    }

    @Test
    void namesAndBindingsOnDiskAreKnownAfterARestart() {
        nodes.close();
        nodes = new SimulatedNodes(2, data).start("a", "b");
        listen("b", STORED);
        bind("b", "far");
        // Both, or the survivor would adopt the name.
        nodes.kill("a");
        nodes.kill("b");
        nodes.start("a", "b");
        assertThat(nodes.client("a").explain("q").receivers())
                .extracting(Explanation.Receiver::id)
                .containsExactlyInAnyOrder("billing", "far");
    }
}
