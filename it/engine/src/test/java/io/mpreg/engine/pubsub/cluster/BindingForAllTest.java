package io.mpreg.engine.pubsub.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.node.SimulatedNodes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue that is bound for all gets the publications without a guarantee too. */
@Tag("slow")
class BindingForAllTest extends ThreeNodes {

    private void bind(QueueSpec queue, boolean all) {
        QueueClient queues = nodes.remoteClient("a").queues();
        queues.create(queue);
        queues.bind(QueueBinding.of(queue.name(), "q.#", "q.*").all(all));
    }

    private List<Integer> waiting(String queue) {
        settle();
        return nodes.client("a").queues().browse(queue, 1_000).stream()
                .map(message -> Integer.valueOf(message.payload().text()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void itGetsEachPublicationOnceInTheOrderOfItsPublisher(String node) {
        bind(QueueSpec.named("all"), true);
        bind(QueueSpec.named("sure"), false);
        listen("b", "q.#");
        TopicClient topics = nodes.remoteClient(node).topics();
        for (int n = 0; n < 300; n++) {
            Guarantee guarantee =
                    n % 100 == 50 ? Guarantee.AT_LEAST_ONCE : Guarantee.FIRE_AND_FORGET;
            var unused = topics.publishAsync(Publication.on("q.1").payload(n).guarantee(guarantee));
        }
        topics.publish("r.1", -1);
        assertThat(waiting("all")).isEqualTo(numbers(0, 300));
        assertThat(waiting("sure")).containsExactly(50, 150, 250);
        assertThat(metric(node, "missedByQueues")).isZero();
    }

    @Test
    void whatAFullQueueMissesIsCountedAndFailsNoPublisher() {
        bind(QueueSpec.builder("small").maxDepth(3).build(), true);
        Heard heard = listen("c", "q.#");
        publish("b", "q.1", 0, 10);
        assertThat(waiting("small")).containsExactly(0, 1, 2);
        assertThat(heard.numbers()).isEqualTo(numbers(0, 10));
        assertThat(metric("b", "missedByQueues")).isEqualTo(7);
    }

    @Test
    void bindingAgainWithoutTheOptionEndsIt() {
        bind(QueueSpec.named("all"), true);
        publish("b", "q.1", 0, 1);
        bind(QueueSpec.named("all"), false);
        publish("b", "q.1", 1, 2);
        assertThat(waiting("all")).containsExactly(0);
        assertThat(nodes.node("b").router().hasBindingsForAll()).isFalse();
    }

    @Test
    void theOptionSurvivesARestartOfANodeThatIsAlone() {
        nodes.close();
        nodes = new SimulatedNodes(2, data).start("a");
        bind(QueueSpec.named("all"), true);
        nodes.stop("a");
        nodes.start("a");
        publish("a", "q.1", 0, 2);
        nodes.client("a")
                .topics()
                .publish(Publication.on("q.1").payload(2).guarantee(Guarantee.AT_LEAST_ONCE));
        assertThat(waiting("all")).containsExactly(0, 1, 2);
    }

    @Test
    void anExplanationTellsTheTwoKindsOfBindingApart() {
        bind(QueueSpec.named("all"), true);
        bind(QueueSpec.named("sure"), false);
        Explanation explained = nodes.client("b").explain("q.1", Guarantee.FIRE_AND_FORGET);
        assertThat(explained.receivers()).extracting(Explanation.Receiver::id).containsOnly("all");
        assertThat(explained.excluded()).extracting(Explanation.Exclusion::id).containsOnly("sure");
    }
}
