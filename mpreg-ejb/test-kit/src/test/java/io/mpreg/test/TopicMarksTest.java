package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.LogLines;
import io.mpreg.api.cache.CacheKey;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.test.SenderTest.Order;
import io.mpreg.test.SenderTest.Shop;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The vowel marks of a value that a sender puts into its topic. */
class TopicMarksTest {
    private static final String EDITION = "mpreg.client.compatibility";
    private static final String DELHI = "दिल्ली";

    private static boolean reaches(TestNode node, String region, String segment) {
        QueueClient queues = node.client().queues();
        queues.create(QueueSpec.named("local"));
        queues.bind(QueueBinding.of("local", "orders." + segment + ".placed"));
        node.bean(Shop.class).placed.send(new Order(region, 1));
        return queues.purge("local") > 0;
    }

    @Test
    void aPatternWithTheSameWordMatchesInEdition06() {
        try (TestNode node = TestNode.start(Map.of(EDITION, "0.6"), Shop.class)) {
            assertThat(reaches(node, DELHI, DELHI)).isTrue();
            // A mark without a letter cannot stand in a topic.
            assertThat(reaches(node, "\u093f.दि", "%E0%A4%BF%2Eदि")).isTrue();
        }
    }

    @Test
    void olderEditionsKeepTheirTopicsAndWarn() {
        try (TestNode node = TestNode.start(Map.of(EDITION, "0.5"), Shop.class);
                LogLines log = new LogLines("io.mpreg.api.spi")) {
            assertThat(reaches(node, DELHI, DELHI)).isFalse();
            assertThat(reaches(node, DELHI, CacheKey.segment(DELHI))).isTrue();
            assertThat(log.with("mpreg.client.topic-marks")).hasSize(1);
        }
    }
}
