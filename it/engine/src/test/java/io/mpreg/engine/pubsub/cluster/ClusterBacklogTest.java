package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Message;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.cluster.SimulatedNetwork;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClusterBacklogTest extends ThreeNodes {
    private static final SubscriptionSpec PAST =
            SubscriptionSpec.of("q.#").backlog(Duration.ofMinutes(1));

    private void publishInTurn(int from, int to, String... publishers) {
        for (int n = from; n < to; n++) {
            on(publishers[n % publishers.length]).publish("q." + n % 2, n);
            nodes.advance(Duration.ofMillis(10));
        }
    }

    private List<String> latest(String node, int limit) {
        return on(node).latest("q.#", limit).stream()
                .map(message -> message.body().text())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void theBacklogsOfAllNodesAreMergedByAge(int hours) {
        nodes.start(nodes.network().group("d").clockOffset(Duration.ofHours(hours)));
        on("d").publish("q.0", -1);
        nodes.advance(Duration.ofSeconds(61));
        listen("a", "q.1");
        publishInTurn(0, 13, "a", "b", "d");
        Heard heard = listen("a", PAST);
        settle();
        assertThat(heard.subscription.replayed()).isEqualTo(13);
        assertThat(heard.subscription.truncated()).isFalse();
        assertThat(heard.numbers()).isEqualTo(numbers(0, 13));
        assertThat(heard.messages).allMatch(Message::replayed);
        assertThat(latest("c", 10)).containsExactly("12", "11");
        assertThat(latest("d", 1)).containsExactly("12");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void aSubscriberResumesAfterItsLastMessage(String node) {
        publishInTurn(0, 6, "a", "b", "c");
        Heard before = listen("a", "q.#");
        publishInTurn(6, 12, "a", "b", "c");
        before.subscription.close();
        publishInTurn(12, 18, "a", "b", "c");
        Heard after = listen(node, SubscriptionSpec.of("q.#").since(before.messages.get(1).id()));
        publishInTurn(18, 20, "b");
        assertThat(after.numbers()).isEqualTo(numbers(8, 20));
    }

    @Test
    void theMessagesOfADepartedNodeComeFromNodesThatHeardThem() {
        listen("b", "q.#");
        listen("c", "q.#");
        publishInTurn(0, 4, "a");
        nodes.stop("a");
        nodes.start("a");
        Heard heard = listen("a", PAST);
        settle();
        assertThat(heard.numbers()).isEqualTo(numbers(0, 4));
        assertThat(latest("a", 10)).containsExactly("3", "2");
    }

    @Test
    void aLargeBacklogComesInPages() {
        Payload large = new Payload("application/octet-stream", new byte[300_000]);
        List<Ulid> ids =
                numbers(0, 12).stream()
                        .map(n -> on("a").publish("q." + n, large).messageId())
                        .toList();
        Heard heard = listen("b", PAST);
        settle();
        assertThat(heard.messages).extracting(Message::id).isEqualTo(ids);
        assertThat(on("c").latest("q.*", 10))
                .extracting(Message::id)
                .containsExactlyInAnyOrderElementsOf(ids.subList(2, 12));
    }

    @Test
    void aSilentNodeIsLeftOutAndCounted() {
        publishInTurn(0, 2, "b", "c");
        nodes.network().pause("c");
        Heard heard = listen("a", PAST);
        nodes.network().resume("c");
        nodes.advance(SimulatedNetwork.DETECTION);
        publishInTurn(2, 3, "c");
        assertThat(heard.numbers()).containsExactly(0, 2);
        assertThat(heard.subscription.truncated()).isTrue();
        assertThat(metric("a", "cluster.unanswered")).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aLossAtAnotherNodeTruncatesTheReplaysThatReachBackToIt(int hours) {
        nodes.start(nodes.network().group("d").clockOffset(Duration.ofHours(hours)));
        numbers(0, 1_001).forEach(n -> on("d").publish("q.0", n));
        settle();
        assertThat(listen("a", PAST).subscription.truncated()).isTrue();
        nodes.advance(Duration.ofSeconds(61));
        assertThat(listen("b", PAST).subscription.truncated()).isFalse();
    }

    @Test
    void aDurableNameCollectsFromAllNodes() {
        SubscriptionSpec durable = PAST.durable("billing");
        listen("a", durable).subscription.close();
        publishInTurn(0, 6, "a", "b", "c");
        Heard heard = listen("a", durable);
        publishInTurn(6, 7, "b");
        assertThat(heard.numbers()).isEqualTo(numbers(0, 7));
    }
}
