package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterGroupTest extends ThreeNodes {
    private static final SubscriptionSpec TURNS =
            SubscriptionSpec.of("q.#").group("g", GroupChoice.ROUND_ROBIN);

    @Test
    void membersTakeEqualTurnsWhereverTheyAre() {
        List<Heard> members =
                Stream.of("a", "b", "b", "c").map(node -> listen(node, TURNS)).toList();
        Heard plain = listen("c", "q");
        publish("a", "q", 0, 400);
        settle();
        assertThat(Heard.together(members)).isEqualTo(plain.numbers()).isEqualTo(numbers(0, 400));
        members.forEach(one -> assertThat(one.numbers()).hasSize(100).isSorted());
    }

    @Test
    void aKeySticksToOneMemberWhoeverPublishes() {
        SubscriptionSpec sticky = TURNS.group("g", GroupChoice.STICKY).keyHeader("k");
        List<Heard> members = Stream.of("a", "b", "c").map(node -> listen(node, sticky)).toList();
        for (String node : List.of("a", "b", "c")) {
            numbers(0, 60)
                    .forEach(
                            n ->
                                    on(node).publish(
                                                    Publication.on("q")
                                                            .payload(n)
                                                            .header("k", "key" + n)));
        }
        settle();
        assertThat(Heard.together(members)).hasSize(180);
        members.forEach(
                one ->
                        assertThat(one.numbers())
                                .isNotEmpty()
                                .hasSize(3 * Set.copyOf(one.numbers()).size()));
    }

    @Test
    void aLoadedNodeIsAvoided() {
        SubscriptionSpec least = TURNS.group("g", GroupChoice.LEAST_LOADED);
        listen("b", least.credit(0));
        List<Heard> quick = List.of(listen("a", least), listen("c", least));
        for (int n = 0; n < 100; n++) {
            on("a").publish("q", n);
            nodes.advance(Duration.ofMillis(5));
        }
        assertThat(Heard.together(quick)).hasSizeGreaterThan(90);
        quick.forEach(one -> assertThat(one.numbers()).hasSizeGreaterThan(20));
    }

    @Test
    void onlyMembersWhosePatternsAndFilterMatchAreChosen() {
        listen("b", TURNS.filter(Map.of("k", "v")));
        listen("a", SubscriptionSpec.of("r").group("g", GroupChoice.ROUND_ROBIN));
        Heard fitting = listen("c", TURNS);
        publish("a", "q", 0, 10);
        settle();
        assertThat(fitting.numbers()).isEqualTo(numbers(0, 10));
        assertThat(metric("b", "cluster.received")).isZero();
    }

    @Test
    void theMessagesOfADepartedMemberGoToAnotherNode() {
        Heard leaving = listen("b", TURNS.credit(0));
        Heard staying = listen("c", TURNS);
        publish("a", "q", 0, 10);
        settle();
        publish("a", "q", 10, 20);
        leaving.subscription.close();
        settle();
        assertThat(staying.numbers()).containsExactlyInAnyOrderElementsOf(numbers(0, 20));
        assertThat(metric("b", "cluster.handovers")).isEqualTo(10);
    }

    @Test
    void aStoppingNodeHandsItsMessagesOver() {
        listen("b", TURNS.credit(0));
        Heard staying = listen("c", TURNS);
        publish("a", "q", 0, 10);
        settle();
        publish("a", "q", 10, 20);
        nodes.stop("b");
        publish("a", "q", 20, 30);
        settle();
        assertThat(staying.numbers()).containsExactlyInAnyOrderElementsOf(numbers(0, 30));
    }

    @Test
    void aMessageForAGroupThatHasGoneIsCounted() {
        listen("b", TURNS).subscription.close();
        on("a").publish("q", 1);
        settle();
        assertThat(metric("b", "dropped.no_member")).isOne();
    }

    @Test
    void fullMembersArePassedOverUntilAllAreFull() {
        listen("a", TURNS.credit(0));
        listen("b", TURNS.credit(0));
        Heard last = listen("c", TURNS.credit(3000));
        publish("a", "q", 0, 3 * 4096 + 3010);
        settle();
        assertThat(last.messages).hasSize(3000);
        assertThat(Stream.of("a", "b", "c").mapToLong(node -> metric(node, "dropped.oldest")).sum())
                .isEqualTo(10);
    }

    @Test
    void onlyTheFirstMemberInTheClusterGetsTheBacklog() {
        publish("a", "q", 0, 5);
        Heard first = listen("b", TURNS.backlog(Duration.ofMinutes(1)));
        Heard second = listen("c", TURNS.backlog(Duration.ofMinutes(1)));
        settle();
        assertThat(first.numbers()).isEqualTo(numbers(0, 5));
        assertThat(second.numbers()).isEmpty();
    }
}
