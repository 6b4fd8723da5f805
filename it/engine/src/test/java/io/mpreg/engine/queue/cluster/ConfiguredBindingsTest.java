package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.Publication;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bindings that the configuration of every member declares. */
class ConfiguredBindingsTest {
    private static final String KEY = "mpreg.queue.bindings";

    private static Publication kept(int n) {
        return Publication.on("t.a").payload(n).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    @Test
    void aWrongSelectorRefusesTheStart() {
        for (String option :
                List.of(
                        "selector=(n >)",
                        "selector=n",
                        "selector=(n = (1)",
                        "selector=(n = 1) x")) {
            assertThatThrownBy(() -> new OwnerSteps(1, KEY, "q t.# " + option).close())
                    .hasMessageContaining(KEY + ": rule 'q t.# selector=");
        }
    }

    @Test
    void allMembersMakeOneQueueWithOneBinding() {
        try (OwnerSteps lab = new OwnerSteps(1, KEY, "q t.#")) {
            for (String id : OwnerSteps.IDS) {
                assertThat(lab.route(id, "t.a", SendStrategy.FANOUT_ALL).queues())
                        .containsExactly("q");
            }
            assertThat(lab.holders("q")).hasSize(1);
            assertThat(lab.at("b").unbind("q", List.of())).isOne();
        }
    }

    @Test
    void theFirstMessagesOfAMemberWaitForItsBindings() {
        try (OwnerSteps lab = new OwnerSteps(1, KEY, "q t.#")) {
            lab.pass(1_000);
            lab.at("a").delete("q");
            lab.launch("d");
            var topics = lab.client("d").topics();
            var unused = topics.publishAsync(kept(0));
            var routed =
                    lab.at("d").sendViaAsync("t.b", QueueMessage.of(1), SendStrategy.FANOUT_ALL);
            assertThat(lab.await(topics.publishAsync(kept(2))).queues()).containsExactly("q");
            lab.await(routed);
            assertThat(lab.waiting("a", "q")).containsExactly(0, 1, 2);
            assertThat(lab.node("d").isReady()).isTrue();
        }
    }

    @Test
    void aMemberConfirmsNothingWhileItCannotMakeTheQueue() {
        try (OwnerSteps lab = new OwnerSteps(1, KEY, "q t.#", "mpreg.queue.replicas", "5")) {
            assertThat(
                            OwnerSteps.fails(
                                    ErrorCode.UNAVAILABLE,
                                    () -> lab.client("a").topics().publish(kept(0))))
                    .hasMessageStartingWith(KEY + ": queue 'q' cannot be bound to 't.#'");
            assertThat(lab.node("a").isReady()).isFalse();
            lab.rejoin("d");
            lab.rejoin("e");
            lab.pass(3_000);
            assertThat(lab.node("a").isReady()).isTrue();
            assertThat(lab.client("a").topics().publish(kept(1)).queues()).containsExactly("q");
        }
    }
}
