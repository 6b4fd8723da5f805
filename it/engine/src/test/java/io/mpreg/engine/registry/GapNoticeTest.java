package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.spi.GapNotice;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes a and b each have the temporary queue of a JMS subscriber. */
class GapNoticeTest {
    private final RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c");
    private final List<String> atA = subscribe("a");
    private final List<String> atB = subscribe("b");

    @AfterEach
    void stop() {
        lab.close();
    }

    private List<String> subscribe(String node) {
        List<String> topics = new ArrayList<>();
        String queue = lab.at(node).createTemporary(QueueType.FIFO).name();
        lab.at(node).bind(QueueBinding.of(queue, "news.#").all(true));
        lab.at(node)
                .consume(
                        ConsumerSpec.of(queue).group(GapNotice.GROUP).autoAck(true),
                        Payload.class,
                        delivery -> topics.add(delivery.topic().orElseThrow()));
        return topics;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheSubscriberThatWasOutOfReachIsTold(boolean pauses) {
        lab.publish("c", "news.1", 1);
        if (pauses) {
            lab.network().pause("a");
        } else {
            lab.network().isolate("a");
        }
        lab.pass(10_000);
        lab.publish("c", "news.2", 2);
        if (pauses) {
            lab.network().resume("a");
        }
        lab.heal();
        lab.publish("c", "news.3", 3);
        lab.pass(100);

        assertThat(atA.stream().distinct()).containsExactly("news.1", GapNotice.TOPIC, "news.3");
        assertThat(atB).containsExactly("news.1", "news.2", "news.3");
    }

    @Test
    void theRestartOfAnotherNodeIsNoGap() {
        lab.cutPower("c");
        lab.pass(10_000);
        lab.start("c");

        assertThat(atA).isEmpty();
    }
}
