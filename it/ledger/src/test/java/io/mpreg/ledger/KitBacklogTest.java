package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dead server's backlog behind a full queue. {@code ledger.backlog} is the number of rows. */
class KitBacklogTest extends PostgresFixture {
    private static final int ROWS = Integer.getInteger("ledger.backlog", 1000);
    private static final int PER_COMMIT = 500;

    @ApplicationScoped
    static class Shop {
        @Inject MpregClient mpreg;

        @Produces
        @Singleton
        @Named("jdbc/shop")
        static DataSource database() {
            return pool;
        }

        @Transactional
        void click(int from, int topics) {
            for (int n = from; n < from + PER_COMMIT; n++) {
                mpreg.topics()
                        .publish(
                                Publication.on("clicks." + n % topics)
                                        .payload(n)
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
            }
        }

        @Transactional
        void order() {
            mpreg.queues().send("orders", "an order");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Integer.MAX_VALUE})
    void itHoldsBackNoOtherRowAndArrivesOnce(int topics) throws SQLException {
        try (TestCluster cluster =
                TestCluster.start(3, Site.applicationKeys("0.6", "jdbc/shop"), Shop.class)) {
            ClusterNode writer = cluster.nodes().get(0);
            QueueClient queues = cluster.nodes().get(1).client().queues();
            queues.create(QueueSpec.builder("orders").replicas(3).build());
            queues.create(QueueSpec.builder("clicks").replicas(3).maxDepth(PER_COMMIT).build());
            queues.bind(QueueBinding.of("clicks", "clicks.#"));
            cluster.advance(Duration.ofSeconds(1));
            for (int from = 0; from < ROWS; from += PER_COMMIT) {
                writer.bean(Shop.class).click(from, topics);
            }
            cluster.advance(Duration.ofSeconds(1));
            writer.bean(Shop.class).order();
            writer.kill();
            cluster.advance(Duration.ofSeconds(10));
            assertThat(tables.count("MPREG_OUTBOX WHERE DESTINATION LIKE '%orders'")).isZero();
            assertThat(tables.count("MPREG_OUTBOX")).isEqualTo(ROWS - PER_COMMIT);

            List<Integer> got = Collections.synchronizedList(new ArrayList<>());
            queues.consume(
                    "clicks",
                    Integer.class,
                    one -> {
                        got.add(one.body());
                        one.ack();
                    });
            for (int second = 0; second < ROWS / 100 && got.size() < ROWS; second++) {
                cluster.advance(Duration.ofSeconds(1));
            }
            cluster.advance(Duration.ofSeconds(2));
            assertThat(tables.count("MPREG_OUTBOX")).isZero();
            // The sort is stable, so it keeps the order within each topic.
            got.sort(Comparator.comparingInt(n -> n % topics));
            assertThat(got).isEqualTo(IntStream.range(0, ROWS).boxed().toList());
        }
    }
}
