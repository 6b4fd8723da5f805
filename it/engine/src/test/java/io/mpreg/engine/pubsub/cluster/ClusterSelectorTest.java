package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Priority;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Subscriptions with selectors, at the publisher's node and at others. */
class ClusterSelectorTest extends ThreeNodes {
    private static final SubscriptionSpec ANY = SubscriptionSpec.of("q");
    private static final SubscriptionSpec LARGE = ANY.selector("n >= 7");

    /** Publishes 0 to 9; the odd ones have a header and a high priority. */
    private void publishTen(String node) {
        for (int n : numbers(0, 10)) {
            Publication even =
                    Publication.on("q").payload(n).headers(Headers.NONE.withTyped("n", n));
            on(node).publish(n % 2 == 0 ? even : even.header("odd", "y").priority(Priority.HIGH));
        }
        settle();
    }

    @Test
    void liveMessagesAndTheBacklogAreSelectedOnEveryNode() {
        SubscriptionSpec both = LARGE.filter(Map.of("odd", "y"));
        List<Heard> live = List.of(listen("a", LARGE), listen("b", LARGE));
        Heard filtered = listen("b", both);
        Heard urgent = listen("b", ANY.selector("JMSPriority = 5 AND n < 4"));
        publishTen("a");
        Heard near = listen("a", both.backlog(Duration.ofMinutes(1)));
        Heard far = listen("c", both.backlog(Duration.ofMinutes(1)));
        settle();

        assertThat(live).map(Heard::numbers).containsOnly(numbers(7, 10));
        assertThat(List.of(filtered, near, far)).map(Heard::numbers).containsOnly(List.of(7, 9));
        assertThat(far.subscription.replayed()).isEqualTo(2);
        assertThat(urgent.numbers()).containsExactly(1, 3);
        assertThat(far.messages.get(0).headers().typed("n")).contains(7);
    }

    @Test
    void aGroupChoosesAmongTheMembersThatSelectAMessage() {
        SubscriptionSpec member = ANY.group("g", GroupChoice.ROUND_ROBIN);
        Heard small = listen("a", member.selector("n < 3"));
        Heard large = listen("b", member.selector("n >= 7"));
        Heard five = listen("b", member.selector("n = 5"));
        listen("c", member.selector("n > 100"));
        publishTen("a");

        assertThat(small.numbers()).isEqualTo(numbers(0, 3));
        assertThat(large.numbers()).isEqualTo(numbers(7, 10));
        assertThat(five.numbers()).containsExactly(5);
        assertThat(metric("c", "cluster.received")).isZero();
    }

    @Test
    void aNameCollectsByItsSelectorAlsoAfterItsNodeHasStopped() {
        listen("b", LARGE.durable("d")).subscription.close();
        nodes.stop("b");
        publishTen("a");
        Heard back = listen("c", ANY.durable("d"));
        settle();

        assertThat(back.numbers()).isEqualTo(numbers(7, 10));
    }

    @Test
    void aPersistentNameCollectsByOneSelectorAndDeliversByTheNext() {
        SubscriptionSpec name = ANY.durable("d").persistent(true);
        listen("b", name.selector("n >= 4")).subscription.close();
        settle();
        publishTen("a");
        Heard back = listen("c", name.selector("JMSPriority > 4"));
        settle();
        assertThat(back.numbers()).containsExactly(5, 7, 9);

        publishTen("a");
        assertThat(back.numbers()).containsExactly(5, 7, 9, 1, 3, 5, 7, 9);
    }

    @Test
    void aSharerWithAnotherSelectorTakesTheName() {
        SubscriptionSpec shared = LARGE.durable("d").persistent(true).shared(true);
        Heard first = listen("a", shared);
        listen("b", shared.selector(" n >= 7 "));
        settle();
        assertThat(first.subscription.ended().toCompletableFuture()).isNotDone();

        Heard other = listen("c", shared.selector("n < 2"));
        settle();
        publishTen("a");
        assertThat(first.subscription.ended().toCompletableFuture()).isCompletedExceptionally();
        assertThat(other.numbers()).containsExactly(0, 1);
    }

    @Test
    void aWrongSelectorLeavesTheSubscriptionThatItWasToReplace() {
        Heard before = listen("a", LARGE.id("s"));

        assertThatThrownBy(() -> listen("a", ANY.id("s").selector("n >")))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_SELECTOR));
        publishTen("a");
        assertThat(before.numbers()).isEqualTo(numbers(7, 10));
    }

    @Test
    void manyGroupsOnSeveralNodesEachGetTheirMessageOnce() {
        List<Heard> members = new ArrayList<>();
        for (int n : numbers(0, 10)) {
            for (String node : List.of("a", "b")) {
                members.add(
                        listen(
                                node,
                                ANY.group("g" + n, GroupChoice.ROUND_ROBIN).selector("n = " + n)));
            }
        }
        publishTen("c");
        assertThat(members).flatMap(Heard::numbers).isEqualTo(numbers(0, 10));

        publishTen("a");
        assertThat(members).flatMap(Heard::numbers).hasSize(20);
        assertThat(
                        nodes.node("c")
                                .router()
                                .prepare(TopicName.of("q"), Priority.NORMAL)
                                .candidates(Priority.NORMAL, Headers.NONE.withTyped("n", 3)))
                .hasSize(2);
    }
}
