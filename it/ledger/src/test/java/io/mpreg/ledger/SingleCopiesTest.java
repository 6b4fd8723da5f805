package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregReplicas;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.ledger.app.Kind;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A queue without replicas loses its node between a method's commit and the acknowledgement. It
 * starts empty elsewhere, and the merge of its old part brings the message a second time.
 */
class SingleCopiesTest extends PostgresFixture {
    private static volatile CountDownLatch killed;

    @ApplicationScoped
    static class Books {
        @Inject Event<Kind> booked;

        @Produces
        @Singleton
        @Named("jdbc/books")
        static DataSource database() {
            return pool;
        }

        @MpregConsumer(queue = "books")
        @MpregBinding(patterns = "posted")
        void consume(long id) throws SQLException {
            book(Kind.GROUP, id);
        }

        @MpregFunction(value = "books", topics = "posted")
        public void call(long id) throws SQLException {
            book(Kind.FUNCTION, id);
        }

        @MpregSubscribe("posted")
        @SubscriptionOptions(durable = "books", persistent = true)
        @SharedSubscription
        void receive(long id) throws SQLException {
            book(Kind.SUBSCRIBER, id);
        }

        @MpregSchedule(name = "books", every = "1h")
        @MpregReplicas(1)
        void close(ZonedDateTime due) throws SQLException {
            book(Kind.SCHEDULE, due.toEpochSecond());
        }

        private void book(Kind kind, long id) throws SQLException {
            try (Connection connection = pool.getConnection();
                    PreparedStatement insert =
                            connection.prepareStatement(
                                    "INSERT INTO receipts (kind, id) VALUES (?, ?)")) {
                insert.setString(1, kind.name());
                insert.setLong(2, id);
                insert.executeUpdate();
            }
            booked.fire(kind);
        }

        void delayAcknowledgement(@Observes(during = TransactionPhase.AFTER_SUCCESS) Kind unused)
                throws InterruptedException {
            killed.await();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheInboxLetsTheTwoDeliveriesTakeEffectOnce(boolean inbox) throws SQLException {
        tables.clear();
        killed = new CountDownLatch(1);
        Map<String, String> keys =
                new HashMap<>(inbox ? Site.applicationKeys("0.5", "jdbc/books") : Map.of());
        keys.put("mpreg.queue.replace-after", "5s");
        try (TestCluster cluster = TestCluster.start(3, keys, Books.class)) {
            cluster.skip(Duration.ofHours(1));
            cluster.advance(Duration.ofSeconds(5));
            cluster.client()
                    .topics()
                    .publish(
                            Publication.on("posted")
                                    .payload(17)
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(tables.count("receipts")).isEqualTo(4);

            ClusterNode owner = cluster.ownerOf("books");
            owner.kill();
            killed.countDown();
            cluster.advance(Duration.ofSeconds(15));
            owner.restart();
            cluster.advance(Duration.ofSeconds(15));

            // The kill has interrupted the methods.
            cluster.takeFailures();
            assertThat(owner.client().monitor().metrics())
                    .containsEntry("queue.cluster.merged", 4L);
            assertThat(tables.count("receipts")).isEqualTo(inbox ? 4 : 8);
            QueueClient queues = cluster.client().queues();
            assertThat(queues.list())
                    .filteredOn(queue -> queue.endsWith("books"))
                    .hasSize(4)
                    .allSatisfy(
                            queue ->
                                    assertThat(
                                                    queues.info(queue)
                                                            .orElseThrow()
                                                            .stats()
                                                            .acknowledged())
                                            .as(queue)
                                            .isOne());
        }
    }
}
