package example.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** The sample of the README, with the keys that it shows. */
class ReadmeTest {
    @Singleton
    static class Books {
        @PersistenceContext EntityManager database;

        List<Integer> billed() {
            return database.createQuery("SELECT i.orderId FROM Invoice i", Integer.class)
                    .getResultList();
        }
    }

    private static String block(String language) throws IOException {
        return Files.readString(Path.of("../../README.md"))
                .split("```" + language + "\n", 2)[1]
                .split("```", 2)[0];
    }

    @Test
    void theReadmeShowsTheClassThatRunsHere() throws IOException {
        assertThat(block("java"))
                .isEqualTo(
                        Files.readString(Path.of("src/test/java/example/readme/Orders.java"))
                                .replaceAll("package .*\n\n|import jakarta.*\n", ""));
    }

    @Test
    void eachCommittedOrderGetsOneInvoiceThroughACrash() throws IOException {
        Properties shown = new Properties();
        shown.load(new StringReader(block("properties")));
        Map<String, String> keys = new HashMap<>();
        shown.stringPropertyNames().forEach(key -> keys.put(key, shown.getProperty(key)));

        try (TestCluster cluster = TestCluster.start(1, keys, Orders.class, Books.class)) {
            ClusterNode node = cluster.node("a");
            node.client().queues().create(QueueSpec.named("billed"));
            node.client().queues().bind(QueueBinding.of("billed", "orders.billed"));
            node.bean(Orders.class).place(Order.of(1));
            cluster.settle();
            assertThatThrownBy(() -> node.bean(Orders.class).place(Order.of(1)))
                    .as("an order that the database refuses")
                    .hasStackTraceContaining("primary key");
            node.client().queues().pause("invoices");
            node.bean(Orders.class).place(Order.of(2));

            node.kill();
            node.restart();
            node.client().queues().resume("invoices");
            cluster.advance(Duration.ofMinutes(1));

            assertThat(node.bean(Books.class).billed()).containsExactlyInAnyOrder(1, 2);
            assertThat(node.client().queues().browse("billed", 9)).hasSize(2);
        }
    }
}
