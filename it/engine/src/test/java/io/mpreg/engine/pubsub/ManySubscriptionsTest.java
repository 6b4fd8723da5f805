package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Joining a group took time linear in its members, and reading one topic time linear in all topics:
 * minutes instead of seconds.
 */
@Tag("slow")
class ManySubscriptionsTest {

    private static final int MANY = 15_000;

    @TempDir Path data;
    private ThreadedNode node;

    @BeforeEach
    void start() {
        node = ThreadedNode.withClients(data);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.SECONDS)
    void joinAndLeaveAGroup() {
        for (MpregClient client : List.of(node.direct, node.bridged)) {
            SubscriptionSpec spec =
                    SubscriptionSpec.of("a.*", "b").group("g", GroupChoice.ROUND_ROBIN);
            Deque<Subscription> members = new ArrayDeque<>();
            for (int i = 0; i < MANY; i++) {
                members.add(client.topics().subscribe(spec, Integer.class, message -> {}));
            }
            assertThat(client.topics().publish("a.b", 1).matched()).isEqualTo(1);
            while (members.size() > 1) {
                members.remove().close();
            }
            assertThat(client.topics().publish("b", 1).matched()).isEqualTo(1);
            members.remove().close();
            assertThat(client.topics().publish("a.b", 1).matched()).isZero();
        }
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.SECONDS)
    void latestOfOneTopicAmongMany() {
        for (int i = 0; i < MANY; i++) {
            node.direct.topics().publish("value." + i, i);
        }
        for (int i = 0; i < MANY; i++) {
            assertThat(node.direct.topics().latest("value." + i, 2)).hasSize(1);
        }
        assertThat(node.direct.topics().latest("none", 1)).isEmpty();
        assertThat(node.direct.topics().latest("value.*", 20)).hasSize(20);
    }
}
