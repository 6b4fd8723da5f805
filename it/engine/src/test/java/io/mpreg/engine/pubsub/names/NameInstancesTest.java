package io.mpreg.engine.pubsub.names;

import static io.mpreg.engine.pubsub.names.NameSteps.NAME;
import static io.mpreg.engine.pubsub.names.NameSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.engine.pubsub.names.NameSteps.Listener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that listens under one persistent name in the JVMs of several nodes. */
@Tag("slow")
class NameInstancesTest {

    @Test
    void instancesThatStartAtOnceGetEveryMessageAlsoAfterTheirRestarts() {
        try (NameSteps lab = NameSteps.ofThree()) {
            List<Listener> all = new ArrayList<>();
            for (String node : List.of("b", "c")) {
                lab.network()
                        .time()
                        .schedule(Duration.ZERO, () -> all.add(lab.instance(node, NAME)));
            }
            all.add(lab.instance("a", NAME));
            lab.pass(500);
            lab.confirm("a", 0, 3);
            assertThat(all).hasSize(3).map(Listener::numbers).containsOnly(numbers(0, 3));

            all.forEach(one -> one.subscription.close());
            lab.confirm("a", 3, 6);
            lab.cutPower("a", "b", "c");
            lab.start("c", "b", "a");
            all.clear();
            List.of("c", "b", "a").forEach(node -> all.add(lab.instance(node, NAME)));
            lab.pass(3_000);

            assertThat(all).map(Listener::numbers).containsOnly(numbers(3, 6));
            assertThat(lab.queues("a")).hasSize(3);
        }
    }

    @Test
    void anInstanceThatIsGoneHoldsUpNoPublisherAndANewNodeInheritsItsMessages() {
        try (NameSteps lab = NameSteps.ofThree("mpreg.pubsub.durable-messages", "3")) {
            Listener staying = lab.instance("a", NAME);
            lab.instance("b", NAME);
            lab.cutPower("b");
            lab.pass(3_000);
            numbers(0, 6).forEach(n -> lab.confirm("c", n, n + 1));
            Listener heir = lab.instance("c", NAME);
            lab.pass(100);

            assertThat(staying.numbers()).isEqualTo(numbers(0, 6));
            assertThat(heir.numbers()).isEqualTo(numbers(0, 3));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"close", "stop", "freeze"})
    void aSingleInstanceThatMovesAtOnceGetsItsMessages(String end) {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.instance("c", NAME).subscription.close();
            Listener first = lab.instance("a", NAME.credit(0));
            lab.confirm("c", 0, 3);
            switch (end) {
                case "close" -> first.subscription.close();
                case "stop" -> lab.leave("a");
                default -> lab.network().pause("a");
            }
            Listener moved = lab.instance("c", NAME);
            lab.pass(3_000);

            assertThat(moved.numbers()).isEqualTo(numbers(0, 3));
            assertThat(lab.queues("c")).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a b c"})
    void instancesThatHaveStartedWithoutSeeingEachOtherBothGoOn(String nodes) {
        try (NameSteps lab = new NameSteps(1)) {
            lab.form(nodes.split(" "));
            Listener first = lab.instance("a", NAME);
            lab.isolate("a");
            Listener second = lab.instance("b", NAME);
            lab.heal();

            assertEachHasItsQueue(lab, first, second);
        }
    }

    @Test
    void instancesThatHaveEachCreatedTheNameProvisionallyBothGoOn() {
        try (NameSteps lab = new NameSteps(1)) {
            lab.form("a", "b");
            lab.isolate("a");
            Listener first = lab.instance("a", NAME);
            Listener second = lab.instance("b", NAME);
            lab.heal();

            assertEachHasItsQueue(lab, first, second);
        }
    }

    @Test
    void anInstanceGetsItsQueueBackFromOneThatCameAndWentDuringACut() {
        try (NameSteps lab = NameSteps.ofThree()) {
            Listener first = lab.instance("a", NAME);
            lab.isolate("a");
            lab.instance("b", NAME).subscription.close();
            lab.heal();
            lab.pass(30_000);

            assertEachHasItsQueue(lab, first, lab.instance("b", NAME));
        }
    }

    /* A third queue would have no subscriber, and would hold up publishers once it is full. */
    private static void assertEachHasItsQueue(NameSteps lab, Listener onA, Listener onB) {
        lab.confirm("b", 0, 3);
        assertThat(List.of(onA, onB)).map(Listener::numbers).containsOnly(numbers(0, 3));

        onA.subscription.close();
        onB.subscription.close();
        lab.confirm("b", 3, 6);
        List<Listener> again = List.of(lab.instance("a", NAME), lab.instance("b", NAME));
        lab.pass(100);
        assertThat(again).map(Listener::numbers).containsOnly(numbers(3, 6));
        assertThat(lab.queues("a")).hasSize(2);
    }

    @Test
    void theFirstQueueAnswersForInstancesThatAreAllGone() {
        try (NameSteps lab = new NameSteps(1, "mpreg.pubsub.durable-messages", "3")) {
            lab.form("a", "b", "c", "d", "e");
            lab.instance("a", NAME);
            lab.instance("b", NAME);
            lab.leave("a");
            lab.leave("b");
            lab.pass(3_000);

            assertThat(lab.await(lab.begin("c", 0)).durables()).containsExactly("n", "n");
            lab.confirm("c", 1, 3);
            assertThatThrownBy(() -> lab.confirm("c", 3, 4)).hasMessageContaining("capacity of 3");
        }
    }

    @Test
    void aSharedNameGetsWhatOnlyTheQueueOfAnInstanceHas() {
        try (NameSteps lab = NameSteps.ofThree("mpreg.pubsub.durable-messages", "3")) {
            lab.instance("a", NAME);
            Listener staying = lab.instance("b", NAME);
            lab.cutPower("a");
            lab.pass(3_000);
            lab.confirm("c", 0, 3);
            staying.subscription.close();
            lab.confirm("c", 3, 5);

            Listener sharing = lab.instance("b", NAME.shared(true));
            lab.pass(100);

            assertThat(sharing.numbers()).containsExactly(3, 4, 0, 1, 2);
        }
    }
}
