package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.node.ThreadedNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A remote client lost the messages it had received for a subscription when it replaced that
 * subscription.
 */
class ReplacedRemoteSubscriptionTest {

    private static final int MESSAGES = 2_000;

    @TempDir Path data;

    @Test
    void losesNothing() throws Exception {
        try (ThreadedNode node = ThreadedNode.withClients(data)) {
            TopicClient topics = node.bridged.topics();
            List<Integer> got = Collections.synchronizedList(new ArrayList<>());
            CountDownLatch all = new CountDownLatch(MESSAGES);
            Subscription last = null;
            for (int i = 0; i < MESSAGES; i++) {
                if (i % 100 == 0) {
                    Subscription before = last;
                    last =
                            topics.<Integer>subscribe(
                                    SubscriptionSpec.of("a", "b" + i).id("s"),
                                    Integer.class,
                                    message -> {
                                        got.add(message.body());
                                        all.countDown();
                                    });
                    if (before != null) {
                        assertThat(before.unsubscribe()).isFalse();
                    }
                }
                node.direct.topics().publish("a", i);
            }
            assertThat(all.await(30, TimeUnit.SECONDS)).as("got " + got.size()).isTrue();
            assertThat(got).hasSize(MESSAGES).isSorted();
            assertThat(last.unsubscribe()).isTrue();
            assertThat(node.node.exchange().statistics().subscriptions()).isZero();
        }
    }
}
