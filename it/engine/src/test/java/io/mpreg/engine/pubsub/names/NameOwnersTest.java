package io.mpreg.engine.pubsub.names;

import static io.mpreg.engine.pubsub.names.NameSteps.NAME;
import static io.mpreg.engine.pubsub.names.NameSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregUnavailableException;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.pubsub.names.NameSteps.Listener;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A persistent name whose queue loses its owner or its leader. */
@Tag("slow")
class NameOwnersTest {

    @Test
    void aReplicatedNameLosesNothingWithTheDiskOfItsLeader() {
        try (NameSteps lab = NameSteps.replicated()) {
            lab.define("a", NAME);
            lab.confirm("a", 0, 5);
            String leader = lab.owner();
            lab.cutPower(leader);
            lab.wipe(leader);
            lab.start(leader);
            lab.confirm(leader, 5, 10);
            Listener heard = lab.client(leader, NAME);
            lab.pass(200);

            assertThat(heard.numbers()).isEqualTo(numbers(0, 10));
        }
    }

    @Test
    void aNewLeaderEvictsAndCoalescesWhatTheFormerOneHasStored() {
        try (NameSteps lab =
                NameSteps.ofThree(
                        "mpreg.queue.replicas", "3", "mpreg.pubsub.durable-messages", "3")) {
            SubscriptionSpec latest = NAME.onSlow(SlowConsumerPolicy.COALESCE).keyHeader("key");
            lab.define("a", latest);
            String leader = lab.owner();
            String node = lab.other(leader);
            publish(lab, node, 0, "v", "w", "x", "y", "x");
            lab.cutPower(leader);
            lab.pass(5_000);
            publish(lab, node, 5, "y", "z");
            Listener heard = lab.client(node, latest);
            lab.pass(200);

            assertThat(heard.numbers()).containsExactly(4, 5, 6);
        }
    }

    private static void publish(NameSteps lab, String node, int first, String... keys) {
        TopicClient topics = lab.application(node).topics();
        for (int i = 0; i < keys.length; i++) {
            var unused =
                    topics.publishAsync(
                            Publication.on("t").payload(first + i).header("key", keys[i]));
        }
        lab.pass(200);
    }

    @Test
    void aChangeOfPatternsHoldsOnEveryNodeAndAfterAChangeOfTheLeader() {
        try (NameSteps lab = NameSteps.replicated()) {
            SubscriptionSpec other = SubscriptionSpec.of("u").durable("n").persistent(true);
            lab.define("a", NAME);
            lab.confirm("a", 0, 2);
            lab.define("b", other);
            assertThat(lab.publish("c", "u", 2).durables()).containsExactly("n");
            lab.cutPower(lab.owner());
            String node = lab.other();
            assertThat(lab.publish(node, "u", 3).durables()).containsExactly("n");
            assertThat(lab.publish(node, "t", 4).durables()).isEmpty();
            Listener heard = lab.client(node, other);
            lab.pass(200);

            assertThat(heard.numbers()).containsExactly(2, 3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void aNameExpiresOnlyWithoutASubscriberOnAnyNode(String replicas) {
        try (NameSteps lab =
                NameSteps.ofThree(
                        "mpreg.queue.replicas", replicas, "mpreg.pubsub.durable-time", "3s")) {
            lab.define("a", NAME);
            String node = lab.other(lab.owner());
            Listener heard = lab.client(node, NAME);
            lab.leave(lab.owner());
            lab.pass(7_000);
            lab.confirm(node, 0, 1);
            assertThat(heard.numbers()).containsExactly(0);

            heard.subscription.close();
            lab.pass(7_000);
            assertThat(lab.running()).allMatch(id -> lab.queues(id).isEmpty());
            assertThat(lab.publish(node, "t", 1).isKept()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a b c"})
    void anOwnerThatStopsInOrderHandsTheMessagesOver(String nodes) {
        try (NameSteps lab = new NameSteps(1)) {
            lab.form(nodes.split(" "));
            lab.define("a", NAME);
            lab.confirm("b", 0, 5);
            lab.leave("a");
            lab.confirm("b", 5, 10);
            Listener heard = lab.client("b", NAME);
            lab.pass(200);

            assertThat(heard.numbers()).isEqualTo(numbers(0, 10));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a b c"})
    void publishersAndSubscriberGoOnWithoutTheOwnerWhoseMessagesFollow(String nodes) {
        try (NameSteps lab = new NameSteps(1)) {
            lab.form(nodes.split(" "));
            lab.define("a", NAME);
            Listener heard = lab.client("b", NAME.credit(0));
            lab.confirm("b", 0, 3);
            lab.cutPower("a");
            heard.subscription.request(2);
            lab.confirm("b", 3, 8);
            lab.pass(500);
            assertThat(heard.numbers()).containsExactly(3, 4);

            lab.start("a");
            lab.pass(3_000);
            heard.subscription.request(100);
            lab.pass(200);
            assertThat(heard.numbers()).containsExactly(3, 4, 0, 1, 2, 5, 6, 7);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePartsOfTwoLostOwnersAreMergedByAge(boolean oldestFirst) {
        try (NameSteps lab = new NameSteps(1)) {
            // The clock of b is an hour ahead.
            lab.form("a", "b", "c", "d", "e");
            lab.define("b", NAME);
            lab.confirm("b", 0, 3);
            lab.cutPower("b");
            lab.confirm("c", 3, 6);
            String second = lab.owner();
            lab.cutPower(second);
            lab.confirm(lab.other(), 6, 9);
            for (String back : oldestFirst ? List.of("b", second) : List.of(second, "b")) {
                lab.start(back);
                lab.pass(2_000);
            }
            Listener heard = lab.client("a", NAME);
            lab.pass(200);

            assertThat(heard.numbers()).isEqualTo(numbers(0, 9));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void bothSidesOfACutClusterOfTwoCollectForTheSubscriber(String node) {
        try (NameSteps lab = new NameSteps(1)) {
            lab.form("a", "b");
            lab.define("a", NAME);
            Listener heard = lab.client(node, NAME);
            lab.isolate("a");
            lab.confirm("a", 0, 3);
            lab.confirm("b", 3, 6);
            lab.heal();
            lab.confirm("b", 6, 9);

            assertThat(heard.numbers()).containsExactlyInAnyOrderElementsOf(numbers(0, 9));
        }
    }

    @Test
    void aNodeThatIsNotCurrentCreatesNoNameAndConfirmsNothing() {
        try (NameSteps lab = NameSteps.ofThree()) {
            lab.define("a", NAME);
            lab.isolate("c");

            assertThatThrownBy(() -> lab.client("c", NAME.durable("new")))
                    .isInstanceOf(MpregUnavailableException.class);
            assertThatThrownBy(() -> lab.client("c", NAME))
                    .isInstanceOf(MpregUnavailableException.class);
            assertThatThrownBy(() -> lab.confirm("c", 0, 1))
                    .hasCauseInstanceOf(MpregUnavailableException.class);

            lab.heal();
            lab.confirm("c", 1, 2);
            Listener heard = lab.client("c", NAME);
            lab.pass(200);
            assertThat(heard.numbers()).containsExactly(1);
            assertThat(lab.queues("a")).hasSize(1);
        }
    }
}
